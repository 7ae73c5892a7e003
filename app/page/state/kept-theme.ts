/** Stores the light or dark theme in localStorage, and applies it. */
export type Theme = "light" | "dark";
export type ThemeChoice = Theme | "system";

const key = "distlab:theme";

export function keptTheme(): ThemeChoice {
  const value = localStorage.getItem(key);
  return value === "light" || value === "dark" ? value : "system";
}

export function keepTheme(choice: ThemeChoice): void {
  if (choice === "system") localStorage.removeItem(key);
  else localStorage.setItem(key, choice);
}

export const systemIsDark = matchMedia("(prefers-color-scheme: dark)");

/** Writes the theme where the style sheets look for it. */
export function showTheme(theme: Theme): void {
  document.documentElement.dataset["theme"] = theme;
  document.querySelector('meta[name="theme-color"]')?.setAttribute("content", theme === "dark" ? "#15171b" : "#fbfaf7");
}
