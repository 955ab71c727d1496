/** Which properties hold. */
export class PropertyList {
  /**
   * @param {HTMLElement} container The component fills it. The page must load palette.css and components.css.
   * @param {{onSelect?: (step: number) => void}} [options]
   */
  constructor(container, options = {}) {
    this.container = container;
    this.options = options;
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   */
  show(run, step) {
    this.container.textContent = `${step + 1} of ${run.count}`;
  }
}
