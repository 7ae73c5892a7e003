/**
 * A workaround for browser translation, which replaces text nodes with elements. Preact would go on updating the
 * detached nodes, leaving stale labels such as "Run" on the button that stops a cell. Here a changed text node is
 * reattached, and the browser translates it again.
 */
import { options, type VNode } from "preact";

/** The elements that the browser's translator has inserted, by the text nodes that they replace. */
const translations = new WeakMap<Node, Element>();

const isTranslation = (node: Node | null): node is Element => node?.nodeName === "FONT";

function reattachTextNode(text: Node): void {
  const translation = translations.get(text);
  translations.delete(text);
  if (translation === undefined) return;
  if (text.isConnected) translation.remove();
  else translation.replaceWith(text);
}

const textChangeObserver = new MutationObserver((records) => {
  for (const { target } of records) reattachTextNode(target);
});

const replacementObserver = new MutationObserver((records) => {
  for (const { addedNodes, removedNodes, previousSibling, nextSibling } of records) {
    for (const text of addedNodes) if (translations.has(text)) reattachTextNode(text);
    const translation = [...addedNodes, previousSibling, nextSibling].find(isTranslation);
    if (translation === undefined) continue;
    for (const text of removedNodes) {
      if (!(text instanceof Text) || text.isConnected) continue;
      translations.set(text, translation);
      textChangeObserver.observe(text, { characterData: true });
    }
  }
});

/** `__e` is Preact's minified name for a virtual node's DOM node. Its hooks have no other access to it. */
type RenderedVNode = VNode & { readonly __e?: Node | null };

/** @param root the element that Preact renders into */
export function watchBrowserTranslation(root: Element): void {
  replacementObserver.observe(root, { childList: true, subtree: true });
  const { unmount } = options;
  options.unmount = (node: RenderedVNode) => {
    const { __e: text } = node;
    if (text instanceof Text) translations.get(text)?.remove();
    unmount?.(node);
  };
}
