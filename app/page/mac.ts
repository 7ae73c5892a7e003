/** On a Mac, shortcuts use ⌘ instead of Ctrl, and Alt types characters such as brackets. */
export const isMac = /Mac|iPhone|iPad/.test(navigator.userAgent);
