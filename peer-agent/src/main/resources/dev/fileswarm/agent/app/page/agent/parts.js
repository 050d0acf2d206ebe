// Decodes a response of the local API. StreamFormat.java defines it: parts with a kind (1 byte), a length (4 bytes) and JSON.

export const EVENT = 1;
export const RESULT = 3;
export const FAILURE = 4;

const HEADER_BYTES = 5;

/**
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 * @returns {AsyncGenerator<{kind: number, value: any}>}
 */
export async function* readParts(stream) {
  const reader = stream.getReader();
  /** @type {Uint8Array<ArrayBuffer>[]} */
  let buffered = [];
  let length = 0;

  /**
   * Joins the buffers only once enough has arrived, since a large part comes in thousands of them.
   *
   * @param {number} count
   * @returns {Promise<?Uint8Array>} null at the end of the stream
   */
  async function take(count) {
    while (length < count) {
      const { done, value } = await reader.read();
      if (done) return null;
      buffered.push(value);
      length += value.length;
    }
    const bytes = buffered.length === 1 ? buffered[0] : new Uint8Array(await new Blob(buffered).arrayBuffer());
    buffered = [bytes.subarray(count)];
    length -= count;
    return bytes.subarray(0, count);
  }

  for (let header = await take(HEADER_BYTES); header; header = await take(HEADER_BYTES)) {
    const body = await take(new DataView(header.buffer, header.byteOffset).getUint32(1));
    if (!body) return;
    yield { kind: header[0], value: JSON.parse(new TextDecoder().decode(body)) };
  }
}
