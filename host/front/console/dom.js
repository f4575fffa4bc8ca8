// Builds and updates elements. Strings always become text, never markup.

/** @typedef {Record<string, string | number | boolean | undefined | ((event: Event) => unknown)>} Attributes */

const HANDLERS = ["onclick", "onchange", "onsubmit", "onpointermove", "onwheel"];
const TEXT_ATTRIBUTES = ["title", "aria-label"];

/** Shows direction controls as escapes, because they would reorder the surrounding text. @param {string} text */
const visible = (text) => text.replace(/[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g,
  (mark) => `\\u${mark.charCodeAt(0).toString(16).padStart(4, "0")}`);

/** @param {Element} parent @param {Child} child */
function append(parent, child) {
  if (Array.isArray(child)) child.forEach((item) => append(parent, item));
  else if (child || child === 0) parent.append(child instanceof Node ? child : visible(String(child)));
}

/** @template {Element} E @param {E} element @param {Attributes} attributes @param {Child} children */
function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (HANDLERS.includes(name)) Reflect.set(element, name, value);
    else if (value !== undefined && value !== false) {
      element.setAttribute(name, TEXT_ATTRIBUTES.includes(name) ? visible(String(value)) : String(value));
    }
  }
  append(element, children);
  return element;
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {Attributes} [attributes] @param {Child[]} children
 */
export const h = (tag, attributes = {}, ...children) => fill(document.createElement(tag), attributes, children);

/** @param {string} tag @param {Attributes} attributes @param {Child[]} children */
export const svg = (tag, attributes, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {Node} node */
const identity = (node) => `${node.nodeName} ${node instanceof Element ? node.getAttribute("data-key") : ""}`;

/** @param {Node} current @param {Node} wanted */
function patch(current, wanted) {
  if (!(current instanceof Element && wanted instanceof Element)) {
    if (current.nodeValue !== wanted.nodeValue) current.nodeValue = wanted.nodeValue;
    return;
  }
  if (current instanceof HTMLCanvasElement) return; // Chart.js owns its attributes.
  if (current instanceof HTMLDetailsElement) wanted.toggleAttribute("open", current.open);
  if (current instanceof HTMLInputElement && current.type === "checkbox") current.checked = wanted.hasAttribute("checked");
  for (const name of current.getAttributeNames()) if (!wanted.hasAttribute(name)) current.removeAttribute(name);
  for (const { name, value } of wanted.attributes) {
    if (current.getAttribute(name) !== value) current.setAttribute(name, value);
  }
  for (const name of HANDLERS) Reflect.set(current, name, Reflect.get(wanted, name));
  patchChildren(current, [...wanted.childNodes]);
}

/** @param {Element} parent @param {ChildNode[]} wanted */
function patchChildren(parent, wanted) {
  const unused = Map.groupBy(parent.childNodes, identity);
  const nodes = wanted.map((node) => {
    const match = unused.get(identity(node))?.shift();
    if (match) patch(match, node);
    return match ?? node;
  });
  [...unused.values()].flat().forEach((node) => node.remove());
  let next = parent.firstChild;
  for (const node of nodes) {
    if (node === next) next = node.nextSibling;
    else parent.insertBefore(node, next);
  }
}

/**
 * Reuses elements with the same tag and `data-key`, so that focus, typed text and scrolling survive a refresh.
 * @param {Element} parent @param {Child} children
 */
export const render = (parent, children) => patchChildren(parent, [...h("div", {}, children).childNodes]);

/** Draws the screen again with fresh data. */
export const refreshScreen = () => dispatchEvent(new Event("refresh"));
