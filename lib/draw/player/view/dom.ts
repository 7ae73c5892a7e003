/** Helpers with which the player creates SVG and HTML elements in the DOM. */
import type { Shape } from "../../element";
import { formatCoordinate } from "../../element";

const svgNamespace = "http://www.w3.org/2000/svg";

/** Creates the DOM element for a shape and its children. */
export function svgElement(shape: Shape): SVGElement {
  const domElement = document.createElementNS(svgNamespace, shape.tag);
  for (const [name, value] of Object.entries(shape.attributes)) {
    if (value !== undefined && name !== "xmlns")
      domElement.setAttribute(name, typeof value === "number" ? formatCoordinate(value) : value);
  }
  for (const child of shape.children) domElement.append(typeof child === "string" ? child : svgElement(child));
  return domElement;
}

export type Attributes = { readonly [name: string]: string | number | undefined };

/** Creates an HTML element. Attributes that are undefined are left out. */
export function html<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const domElement = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes))
    if (value !== undefined) domElement.setAttribute(name, String(value));
  domElement.append(...children);
  return domElement;
}
