// Starts Swagger UI with the contract's first section open. Plain settings are in application.properties.

window.addEventListener('load', () => {
  const SECURITY_SCHEME = 'token';
  const PEERS_PATH = '/api/v1/peers';

  /** @type {?string} the path of the name that this page has registered */
  let ownPath = null;

  const ui = Reflect.get(window, 'SwaggerUIBundle')({
    configUrl: '/openapi/swagger-config',
    dom_id: '#swagger-ui',
    deepLinking: true,
    operationsSorter: compareOperations,
    responseInterceptor: followRegistration,
    onComplete: () => ui.layoutActions.show(['operations-tag', firstSection().get('name')], true),
  });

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
