// What both pages say about a version.

/**
 * Returns the machine that has signed a version: a writer, or else the owner.
 *
 * @param {{owner: string, attributes?: Record<string, string>}} version
 */
export function pushedBy({ owner, attributes }) {
  return attributes?.writer ?? owner;
}
