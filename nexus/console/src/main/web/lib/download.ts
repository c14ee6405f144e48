/** Saves the text as UTF-8, unchanged, so that a signature over it still verifies. */
export function download(file: string, text: string): void {
  // With its real type, a page could be displayed in the console's origin.
  const url = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href: url, download: file }).click();
  URL.revokeObjectURL(url);
}
