// Positions the wires of the overview's topology. The server renders them and names their ends, but only the browser
// knows where the cards are.
customElements.define("cluster-topology", class extends HTMLElement {
  #sizes = new ResizeObserver(() => this.#draw());
  #content = new MutationObserver(() => this.#observe());

  connectedCallback() {
    this.#content.observe(this, { subtree: true, childList: true, attributeFilter: ["data-anchor"] });
    this.#observe();
  }

  disconnectedCallback() {
    this.#content.disconnect();
    this.#sizes.disconnect();
  }

  // Observing an element reports its size once, which draws the wires before the next paint.
  #observe() {
    this.#sizes.disconnect();
    [this, ...this.querySelectorAll("[data-anchor]")].forEach(element => this.#sizes.observe(element));
  }

  #draw() {
    const arrow = 7;
    const origin = this.getBoundingClientRect();
    const boxes = new Map([...this.querySelectorAll("[data-anchor]")]
      .map(card => [card.dataset.anchor, card.getBoundingClientRect()]));
    const middle = box => box.top + box.height / 2 - origin.top;
    for (const wire of this.querySelectorAll(".wire")) {
      const [from, to] = [boxes.get(wire.dataset.from), boxes.get(wire.dataset.to)];
      let [curve, head] = ["", ""];
      if (from && to && from.right < to.left) {
        const [x1, y1, x2, y2] = [from.right - origin.left, middle(from), to.left - origin.left - arrow, middle(to)];
        const bend = (x1 + x2) / 2;
        curve = `M${x1} ${y1}C${bend} ${y1} ${bend} ${y2} ${x2} ${y2}`;
        head = `M${x2 - 1} ${y2 - 4.5}l${arrow + 1} 4.5l${-arrow - 1} 4.5z`;
      }
      for (const path of wire.children) {
        path.setAttribute("d", path.matches(".wire-head") ? head : curve);
      }
    }
  }
});
