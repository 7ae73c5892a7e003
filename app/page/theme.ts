/** The light or dark theme. It follows the system until the reader chooses one, which is stored in this browser. */
import { computed, signal, type ReadonlySignal } from "@preact/signals";
import { keepTheme, keptTheme, showTheme, systemIsDark, type Theme, type ThemeChoice } from "./state/kept-theme";

export type { ThemeChoice };

const systemTheme = signal<Theme>(systemIsDark.matches ? "dark" : "light");
systemIsDark.addEventListener("change", () => {
  systemTheme.value = systemIsDark.matches ? "dark" : "light";
});

const choice = signal<ThemeChoice>("system");
export const themeChoice: ReadonlySignal<ThemeChoice> = choice;

export const theme: ReadonlySignal<Theme> = computed(() =>
  choice.value === "system" ? systemTheme.value : choice.value,
);

export function chooseTheme(next: ThemeChoice): void {
  choice.value = next;
  keepTheme(next);
}

/** Applies the stored theme and subscribes to changes. */
export function applyTheme(): void {
  choice.value = keptTheme();
  theme.subscribe(showTheme);
}
