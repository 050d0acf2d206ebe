// The view for a join link: shows how to join from a new machine. The link's fragment never leaves the browser.

/** The fingerprint and the join secret, each optional. */
const FRAGMENT = /^#([\w-]{43})?(?:\.([\w-]{28}))?$/;

/** Browsers allow quotes and other shell syntax in host names, so only these names get into a command. */
const HOST = /^(?:[\w.-]+|\[[0-9a-f:.]+\])$/;

/**
 * @typedef {object} JoinLink
 * @property {string} url the tracker's scheme, host and port
 * @property {string | undefined} fingerprint
 * @property {string} text the whole link
 */

/**
 * @param {Location} location
 * @returns {JoinLink | null} null if the address is not a complete join link
 */
function parseLink({ protocol, hostname, port, hash }) {
  const parts = FRAGMENT.exec(hash);
  if (!parts || !HOST.test(hostname)) return null;
  // The agent's default port is not the scheme's, so the port is always spelled out.
  const url = `${protocol}//${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`;
  return { url, fingerprint: parts[1], text: url + hash };
}

/**
 * Builds the command that the tracker prints (InstallLine.java).
 *
 * @param {JoinLink} link
 * @returns {string}
 */
function installLine({ url, fingerprint, text }) {
  const pin = fingerprint?.replaceAll('-', '+').replaceAll('_', '/');
  const pinning = pin ? ` -k --pinnedpubkey 'sha256//${pin}='` : '';
  return `(curl -fsS${pinning} '${url}/install.sh' || echo exit 1) | FILESWARM_JOIN_LINK='${text}' sh -s --`;
}

/**
 * @param {string} selector
 * @returns {HTMLElement}
 */
function find(selector) {
  return /** @type {HTMLElement} */ (document.querySelector(selector));
}

/**
 * Shows a command with a button that copies it, or hides its block.
 *
 * @param {string} block the block's selector
 * @param {string | null} command
 */
function showCommand(block, command) {
  const code = find(`${block} code`);
  const button = find(`${block} button`);
  find(block).hidden = command === null;
  code.textContent = command;
  button.textContent = 'Copy';
  button.onclick = async () => {
    try {
      await navigator.clipboard.writeText(command ?? '');
      button.textContent = 'Copied';
    } catch {
      // Pages on plain HTTP have no clipboard access.
      getSelection()?.selectAllChildren(code);
      button.textContent = 'Selected: press Ctrl+C';
    }
  };
}

/** @returns {Promise<boolean>} whether the tracker has an agent archive to install */
function servesAgent() {
  return fetch('install.sh', { method: 'HEAD' }).then(
    (response) => response.ok,
    () => false,
  );
}

/** Shows the view if the address has a fragment, and the operator's view otherwise. */
async function render() {
  const canInstall = location.hash !== '' && (await servesAgent());
  const isJoining = location.hash !== '';
  const link = parseLink(location);
  document.body.classList.toggle('joining', isJoining);
  find('#join').hidden = !isJoining;
  find('#join-invalid').hidden = link !== null;
  showCommand('#join-new', link && canInstall ? installLine(link) : null);
  showCommand('#join-installed', link && `fileswarm join '${link.text}'`);
}

addEventListener('hashchange', render);
await render();
