// Shows where downloads go, with a button that changes and remembers it.

import { Icon } from '/kit/icon.js';
import { html, useState } from '/kit/preact.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Picker } from '/page/picker.js';

export function DownloadFolder() {
  const { downloadFolder, refresh } = useAgent();
  const [isPicking, setPicking] = useState(false);

  /** @param {string[]} paths */
  async function save([path]) {
    await post('download-folder', path);
    refresh();
    setPicking(false);
  }
  return html`
    <button type="button" class="download-folder" title=${`Change the download folder (${downloadFolder})`} onClick=${() => setPicking(true)}>
      <${Icon} name="folder" /><span class="muted">Save to</span> <bdi class="truncate">${downloadFolder}</bdi>
    </button>
    ${isPicking &&
    html`<${Picker} title="Download folder" start=${downloadFolder} action="Use" onChoose=${save} onClose=${() => setPicking(false)} />`}
  `;
}
