// Creates elements, and updates the page only where it differs, so that focus and selection stay.

export const byId = id => document.getElementById(id);

/** An element with attributes and children; a child that is null is left out. */
export function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (value !== null && value !== undefined) {
      made.setAttribute(key, value);
    }
  }
  made.append(...children.flat(Infinity).filter(child => child !== null));
  return made;
}

/** Gives `parent` these children. */
export function show(parent, ...children) {
  const fresh = document.createElement("div");
  fresh.append(...children.flat(Infinity).filter(child => child !== null));
  showChildren(parent, fresh);
}

export function showAttribute(target, name, value) {
  if (target.getAttribute(name) !== value) {
    target.setAttribute(name, value);
  }
}

function showChildren(old, fresh) {
  const news = [...fresh.childNodes];
  news.forEach((child, index) => {
    const there = old.childNodes[index];
    if (!there) {
      old.append(child);
    } else if (there.nodeName !== child.nodeName) {
      there.replaceWith(child);
    } else if (child.nodeType === Node.TEXT_NODE) {
      if (there.data !== child.data) {
        there.data = child.data;
      }
    } else {
      showAttributes(there, child);
      showChildren(there, child);
    }
  });
  while (old.childNodes.length > news.length) {
    old.lastChild.remove();
  }
}

function showAttributes(old, fresh) {
  for (const { name } of [...old.attributes]) {
    if (!fresh.hasAttribute(name)) {
      old.removeAttribute(name);
    }
  }
  for (const { name, value } of fresh.attributes) {
    showAttribute(old, name, value);
  }
}
