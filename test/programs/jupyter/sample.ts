/** The notebooks that run in every environment. Together they have charts, players, tables, sliders, predictions and checks. */
export const sampleNotebooks = ["01-why-distribute", "05-two-generals", "14-raft-election"];
