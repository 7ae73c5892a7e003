/** Stores the light or dark theme in localStorage, and applies it. */
export type Theme = "light" | "dark";
export type ThemeChoice = Theme | "system";

const storageKey = "distlab:theme";

export function loadThemeChoice(): ThemeChoice {
  const value = localStorage.getItem(storageKey);
  return value === "light" || value === "dark" ? value : "system";
}

export function storeThemeChoice(choice: ThemeChoice): void {
  if (choice === "system") localStorage.removeItem(storageKey);
  else localStorage.setItem(storageKey, choice);
}

export const darkSchemeQuery = matchMedia("(prefers-color-scheme: dark)");

export const themeFor = (choice: ThemeChoice): Theme =>
  choice === "system" ? (darkSchemeQuery.matches ? "dark" : "light") : choice;

/** Sets the root element's `data-theme`, which the style sheets read, and the colour of the browser's toolbar. */
export function setDocumentTheme(theme: Theme): void {
  document.documentElement.dataset["theme"] = theme;
  document.querySelector('meta[name="theme-color"]')?.setAttribute("content", theme === "dark" ? "#15171b" : "#fbfaf7");
}
