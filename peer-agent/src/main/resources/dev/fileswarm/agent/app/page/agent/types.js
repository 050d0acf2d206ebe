// The JSON of the page's routes. The Java records of the same names define the fields.

/**
 * @typedef {object} Now
 * @property {{name: string, tracker: string, trackerState: string, shares: number, links: number, home: string,
 *   tcpPort: number, udpPort: ?number}} status
 * @property {Traffic} traffic
 * @property {Download[]} downloads
 * @property {Record<string, string>} treeDownloads
 * @property {Upload[]} uploads
 * @property {Watch[]} watches
 * @property {Invitation[]} invitations
 * @property {number} unreadMessages
 * @property {number} unreadNews
 * @property {number} unreadWarnings
 * @property {number} tableRevision
 * @property {string} downloadFolder
 * @property {boolean} hasGateway
 * @property {number} gatewayCacheBytes
 */

/**
 * @typedef {{upLimit: number, downLimit: number, upBytesPerSecond: number, downBytesPerSecond: number, upBytes: number,
 *   downBytes: number}} Traffic
 * @typedef {{tcpBytes: number, udpBytes: number, tcpLanes?: number}} Transports
 * @typedef {{peer: string, bytes: number, bytesPerSecond: number, transports?: ?Transports}} Source
 * @typedef {{peer: string, name: string, content: string, bytes: number, bytesPerSecond: number,
 *   transports: ?Transports}} Upload
 */

/**
 * @typedef {object} Download
 * @property {string} name
 * @property {string} [reference] the version of an artifact; added by the page from `treeDownloads`
 * @property {string} folder
 * @property {string} content
 * @property {'running' | 'paused' | 'failed' | 'partial' | 'finished'} state
 * @property {number} bytes
 * @property {number} totalBytes
 * @property {number} bytesPerSecond
 * @property {?number} secondsLeft
 * @property {Source[]} peers
 * @property {?string} waitingFor
 * @property {?string} problem
 * @property {?{size: number, seconds: number, bytes: number, transports: Transports,
 *   tree?: {reference: string, size: number, superseded?: Superseded, extra?: Extras}}} report
 */

/**
 * @typedef {{bound: string, peers: string[], count: number, bytesPerSecond: number, limitBytesPerSecond: number,
 *   percent: number, seconds: number, why: ?string, lost?: string, replacement?: {name: string, content: string}}} Bound
 * @typedef {{chunks: number, held: number, cells: number[]}} Pieces
 * @typedef {{pieces: Pieces, sources: Source[], reusedBytes: number, bounds: Bound[], isTargetTaken: boolean}} Details
 */

/**
 * @typedef {{name: string, owner: string, content: string, size: number, agentless: boolean, offeredAt?: string | null}} OfferedFile
 * @typedef {{owner: string, name: string, number: number, tree: string, body: string, size: number, files: number, time: string,
 *   message: string, attributes: Record<string, string>, completeCopies: ?number}} Version
 * @typedef {{name: string, version: number}} Tag
 * @typedef {{origin: 'offered' | 'pushed' | 'snapshot' | 'downloaded', isTree: boolean, isFile: boolean, isComplete: boolean, name: string,
 *   content: string, size: number, path: string}} Served
 * @typedef {{exclude: string[], links: 'INSIDE_ONLY' | 'KEEP_OUTSIDE' | 'FOLLOW', snapshot: boolean}} PushOptions
 * @typedef {{path: string, artifact: string, tag: string, parts: {version: number, path: string, include: string[], exclude: string[]}[],
 *   isPrivate: boolean, lastPush: ?PushOptions}} WorkingCopy
 * @typedef {{name: string, path: string, artifact: string, copies: {reference: string, origin: Served['origin'], path: string}[],
 *   workingCopy: ?WorkingCopy, versions: number[], isPrivate: ?boolean, readers: ?string[], writers: ?string[], edited: ?number, tagVersion: ?number,
 *   hasNewer: ?boolean, isPart: boolean}} ServedFolder
 * @typedef {{path: string, artifact: string, tag: string, version: number, state: 'current' | 'pending' | 'waiting' | 'held' | 'paused',
 *   activity: string, problem: ?string, advice: string, polling: ?string, sync: ?('writer' | 'reader'), behind: ?number,
 *   conflicts: string[], recent: SyncChange[],
 *   unshared: {delivery: string, waiting: {problem: string, advice: string, allow: ?string, allowDeletion: ?string}[],
 *     heldDeletions: number, heldIncomingDeletions: number,
 *     selection: PathSelection, isNarrowing: boolean, mayWrite: boolean, newOwnerKey: ?string}}} Watch
 * @typedef {{include: string[], exclude: string[]}} PathSelection
 * @typedef {{version: number, by: string[], time: string, added: number, changed: number, removed: number, moved: number, paths: string[]}} SyncChange
 * @typedef {{artifact: string, tag: string, notice?: number}} Invitation `notice` is the number of its unread message
 */

/**
 * @typedef {{id: string, conversation: string, from: string, text: string, sentAt: string, isPrivate: boolean,
 *   unreadNotice: ?number, offer?: OfferNotice, invitation?: Invitation}} Message the page adds the last two from `People`
 * @typedef {{artifact: string, fileName: string}} OfferNotice
 * @typedef {{online: string[], privateLinks: {peer: string}[], blocks: {name: string}[], messages: Message[],
 *   offers: Record<string, OfferNotice>, invitations: Record<string, Invitation>}} People
 * @typedef {{number: number, at: string, kind: 'WARNING' | 'NEWS' | 'ROUTINE', text: string, notice: any}} Activity
 */

/**
 * @typedef {{count: number, paths: string[]}} PathList
 * @typedef {{former: ?string} & Record<'replaced' | 'removed' | 'notKept' | 'setAside', PathList>} Superseded
 * @typedef {{files: PathList, unpublished: PathList, command: string}} Extras
 * @typedef {{versions: {version: Version, restorable: boolean, inFolderOnly: boolean}[], copies: WorkingCopy[]}} Held
 * @typedef {{artifact: string, path: string}} ArtifactFile
 * @typedef {{change: 'PRESENT' | 'ADDED' | 'CHANGED' | 'MOVED' | 'REMOVED' | 'DISCARDED' | 'KEPT', version: ?Version, skippedFrom: ?number,
 *   time: string, content: ?string, size: number, restorable: boolean, inFolderOnly: boolean, outOfRoom: boolean}} Revision a `PathRevision`
 * @typedef {{kind: 'TEXT' | 'IMAGE' | 'PDF' | 'BINARY' | 'TOO_LARGE', size: number, mediaType: string, data: string}} FilePreview
 */

export {};
