// Starts Swagger UI with the contract's first section open. Plain settings are in application.properties.
//
// The page shows the contract in a shorter form than /openapi serves it: the shared errors appear only in the introduction, a search is
// a step of its own, and an operation shows its details on request.

window.addEventListener('load', () => {
  const SECURITY_SCHEME = 'token';
  const PEERS_PATH = '/api/v1/peers';
  const OFFERS_PATH = '/api/v1/offers';

  document.head.append(
    Object.assign(document.createElement('meta'), { name: 'viewport', content: 'width=device-width, initial-scale=1' }),
    Object.assign(document.createElement('link'), { rel: 'stylesheet', href: '/tracker/swagger-ui.css' }),
  );
  const darkTheme = matchMedia('(prefers-color-scheme: dark)');
  darkTheme.onchange = () => document.documentElement.classList.toggle('dark-mode', darkTheme.matches);
  darkTheme.dispatchEvent(new Event('change'));

  /** @type {?string} the path of the name that this page has registered */
  let ownPath = null;

  const ui = Reflect.get(window, 'SwaggerUIBundle')({
    configUrl: '/openapi/swagger-config',
    dom_id: '#swagger-ui',
    deepLinking: true,
    plugins: [{ statePlugins: { spec: { wrapActions: { updateJsonSpec: adaptContract } } }, wrapComponents: { responses: withDetailsButton } }],
    operationsSorter: compareOperations,
    responseInterceptor: followRegistration,
    onComplete: () => ui.layoutActions.show(['operations-tag', firstSection().get('name')], true),
  });

  /** @param {(contract: any) => unknown} load */
  function adaptContract(load) {
    return (/** @type {any} */ contract) => {
      removeSharedErrors(contract);
      addSearchStep(contract);
      return load(contract);
    };
  }

  /** @param {any} contract */
  function removeSharedErrors({ info, paths, components }) {
    for (const { responses } of Object.values(paths).flatMap((path) => Object.values(path))) {
      for (const [status, response] of Object.entries(responses)) {
        const examples = response.content?.['application/problem+json']?.examples;
        if (!examples) continue;
        for (const code of info['x-shared-errors']) delete examples[code];
        response.description = Object.keys(examples).map((code) => `\`${code}\`: ${components.examples[code].summary}.`).join(' ');
        if (!response.description) delete responses[status];
      }
    }
  }

  /**
   * OpenAPI allows one operation for each path and method, so the contract itself cannot have both a list and a search of offers.
   *
   * @param {any} contract
   */
  function addSearchStep({ paths, tags: [quickStart] }) {
    const list = paths[OFFERS_PATH].get;
    const search = { ...structuredClone(list), operationId: 'searchOffers', summary: 'Search offers', tags: [quickStart.name] };
    const words = search.parameters.find((/** @type {{name: string}} */ parameter) => parameter.name === 'q');
    Object.assign(words, { required: true, example: words.examples.search.value });
    delete words.examples;
    search.description = 'Finds offers by the words in their names.';
    list.summary = 'List offers';
    // Swagger UI replaces WORDS with the parameter's value.
    paths[`${OFFERS_PATH}?q=WORDS`] = { get: search };
    const steps = quickStart['x-order'];
    steps.splice(steps.indexOf(list.operationId) + 1, 0, search.operationId);
  }

  /**
   * Puts a button above an operation's responses. The style sheet hides the operation's details until it is pressed.
   *
   * @param {unknown} Responses
   * @param {{React: any}} system
   */
  function withDetailsButton(Responses, { React }) {
    return (/** @type {object} */ props) => {
      const [isExpanded, setExpanded] = React.useState(false);
      const button = React.createElement(
        'button',
        { type: 'button', className: 'show-details', 'aria-expanded': isExpanded, onClick: () => setExpanded(!isExpanded) },
        isExpanded ? 'Hide the details' : 'Show options, responses and errors',
      );
      return React.createElement(React.Fragment, null, button, React.createElement(Responses, props));
    };
  }

  /** @returns {Map<string, any>} */
  function firstSection() {
    return ui.specSelectors.tags().first();
  }

  /**
   * Sorts the first section's operations by its x-order, and the others after them by path.
   *
   * @param {Map<string, any>} a
   * @param {Map<string, any>} b
   */
  function compareOperations(a, b) {
    const order = firstSection().get('x-order');
    const [rankA, rankB] = [a, b].map((entry) => order.keyOf(entry.get('operation').get('operationId')) ?? order.size);
    return rankA - rankB || a.get('path').localeCompare(b.get('path'));
  }

  /**
   * Sends a registration's token with later requests, until that name is deregistered.
   *
   * @param {{url: string, status: number, body?: {name?: string, token?: string}}} response
   */
  function followRegistration(response) {
    const path = new URL(response.url, location.href).pathname;
    if (path === PEERS_PATH && response.body?.token) {
      ownPath = `${PEERS_PATH}/${response.body.name}`;
      ui.preauthorizeApiKey(SECURITY_SCHEME, response.body.token);
    } else if (path === ownPath && response.status === 204) {
      ownPath = null;
      ui.authActions.logout([SECURITY_SCHEME]);
    }
    return response;
  }
});
