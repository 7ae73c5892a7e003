/** The light or dark theme. It follows the system until the reader chooses one, which is stored in this browser. */
import { computed, signal, type ReadonlySignal } from "@preact/signals";
import {
  storeThemeChoice,
  loadThemeChoice,
  setDocumentTheme,
  darkSchemeQuery,
  themeFor,
  type Theme,
  type ThemeChoice,
} from "./state/settings/stored-theme";

export type { ThemeChoice };

const systemTheme = signal<Theme>(themeFor("system"));
darkSchemeQuery.addEventListener("change", () => {
  systemTheme.value = themeFor("system");
});

const choice = signal<ThemeChoice>("system");
export const themeChoice: ReadonlySignal<ThemeChoice> = choice;

export const theme: ReadonlySignal<Theme> = computed(() =>
  choice.value === "system" ? systemTheme.value : choice.value,
);

export function chooseTheme(next: ThemeChoice): void {
  choice.value = next;
  storeThemeChoice(next);
}

/** Applies the stored theme and subscribes to changes. */
export function applyTheme(): void {
  choice.value = loadThemeChoice();
  theme.subscribe(setDocumentTheme);
}
