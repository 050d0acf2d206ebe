openapi: 3.1.0
info:
  description: |-
    The tracker records which machines (*peers* in this API) are online and which files they share. File data moves directly between their agents.

    <details><summary>Tokens and formats</summary>

    After a registration, the tracker's Swagger UI sends the response's `token`. To use another token, press Authorize. Other clients send `Authorization: Bearer TOKEN`.

    Bodies are JSON, times are ISO 8601 in UTC, and binary values are base64url without padding. Integers have no decimal point or exponent. Unknown fields and parameters are rejected. Writes are safe to retry. Lists are paged: pass a page's `next` as `after`.

    </details>
    <details><summary>Downloads, uploads and folders</summary>

    To download and upload, use a gateway, which has [its own contract](/openapi/gateway.yaml). `fileswarm gateway` runs one, and the tracker's `--gateway-url` names it here.

    `GET /api/v1/paths`, in the section *paths*, searches inside pushed folders.

    </details>
    <details><summary>Errors that all operations share</summary>

    Errors are RFC 9457 problems with a stable `code`. Those about a token, a body or a parameter apply wherever one is read.

    - 400 `malformed-request`: Malformed request
    - 400 `unknown-parameter`: Unknown parameter
    - 400 `validation-failed`: Invalid value
    - 400 `unknown-field`: Unknown field
    - 401 `not-signed-in`: Not signed in
    - 401 `token-expired`: Token expired
    - 406 `not-acceptable`: Not acceptable
    - 408 `too-slow`: Request timeout
    - 413 `too-large`: Request too large
    - 415 `unsupported-media-type`: Unsupported media type
    - 421 `wrong-host`: Host name not allowed
    - 429 `too-many`: Too many requests
    - 431 `headers-too-large`: Request headers too large
    - 500 `internal`: Internal error
    - 503 `store-unavailable`: Store unavailable
    - 503 `agent-too-old`: Agent too old

    </details>
  license:
    identifier: Apache-2.0
    name: Apache-2.0
  title: Fileswarm tracker
  version: "1"
  x-shared-errors:
  - malformed-request
  - unknown-parameter
  - validation-failed
  - unknown-field
  - not-signed-in
  - token-expired
  - not-acceptable
  - too-slow
  - too-large
  - unsupported-media-type
  - wrong-host
  - too-many
  - headers-too-large
  - internal
  - store-unavailable
  - agent-too-old
servers:
- description: This tracker
  url: /
security:
- token: []
tags:
- description: "Register, offer, list and search. Open each step and press Execute."
  name: quick-start
  x-order:
  - registerPeer
  - offer
  - listOffers
  - deregisterPeer
- description: "Registration, presence and addresses."
  name: peers
- description: Offering and finding files by name.
  name: offers
- description: "File contents, identified by content id."
  name: contents
- description: Signing in and out.
  name: sessions
- description: "The tracker's identity, version and access mode."
  name: tracker
- description: Totals for dashboards.
  name: overview
- description: Which peers hold which chunks.
  name: swarm
- description: Named folders with signed versions.
  name: artifacts
- description: "Subscriptions to tags, and how far the subscribers have followed each\
    \ tag's last move."
  name: rollouts
- description: Live notifications.
  name: events
- description: Direct messages and broadcasts. A message is stored until its recipient
    acknowledges it.
  name: messages
- description: Keys and addresses for a direct private link between two peers.
  name: introductions
- description: "Blocked peers cannot send you messages or open private links, and\
    \ see you as offline. They are not notified."
  name: blocks
- description: "Invitations, members, bans and the audit log. The operator token is\
    \ in the tracker's data folder."
  name: operator
- description: What members have mirrored from the Hugging Face hub.
  name: mirrors
- description: Finding files inside pushed folders.
  name: paths
paths:
  /api/v1/announcements:
    post:
      description: "Also counts as a heartbeat, and has the same response. For each\
        \ content, the announcement with the highest (epoch, sequence) wins, so retries\
        \ are safe. Requires a key (`no-key`)."
      operationId: announce
      requestBody:
        content:
          application/json:
            examples:
              complete:
                summary: All chunks of one content
                value:
                  announcements:
                  - complete: true
                    content: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
                  epoch: 1
                  sequence: 1
            schema:
              $ref: "#/components/schemas/AnnouncementRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HeartbeatAnswer"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `bad-content-id`: Invalid content id."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Announce the chunks you hold
      tags:
      - swarm
  /api/v1/archives/{owner}/{name}:
    get:
      description: "By name, in one page. The artifact must have a tag."
      operationId: listArchives
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageArchive"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List an artifact's archives
      tags:
      - rollouts
    put:
      description: Replaces your last report about the artifact. Report again after
        you have replaced your subscriptions.
      operationId: reportArchive
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      requestBody:
        content:
          application/json:
            examples:
              archived:
                summary: Version 1 is archived
                value:
                  versions:
                  - number: 1
                    state: archived
            schema:
              $ref: "#/components/schemas/ArchiveReport"
        required: true
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Report the versions in your archive
      tags:
      - rollouts
  /api/v1/artifacts:
    get:
      description: "By name in lower case, then owner. A short page need not be the\
        \ last: follow 'next' until it is null."
      operationId: listArtifacts
      parameters:
      - description: "Words: each must be the start of a word of the name. `OWNER/`\
          \ may precede them."
        in: query
        name: q
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 0
          not:
            type: string
            pattern: "^\\s*[^\\p{L}\\p{N}\\s][^\\p{L}\\p{N}]*$"
      - description: The whole name. Case matters.
        in: query
        name: name
        required: false
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - in: query
        name: owner
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageArtifact"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List or search artifacts
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}:
    delete:
      description: For the owner and operators. Its version numbers and tag counters
        are never used again. Peers keep the files that they hold.
      operationId: removeArtifact
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Remove an artifact with all its versions
      tags:
      - artifacts
    get:
      operationId: getArtifact
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Artifact"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get an artifact with its latest version
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/changes:
    get:
      description: Newest first. Versions that have a body are left out. A short page
        need not be the last.
      operationId: listChanges
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - description: The number of the first version to list. The default is the newest.
        in: query
        name: through
        required: false
        schema:
          type: integer
          format: int64
          maximum: 9007199254740991
          minimum: 1
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageChangeView"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List the changes of an artifact's versions
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/grants:
    post:
      description: "For its readers. A grant names your key, and lasts a day or until\
        \ the next epoch."
      operationId: createGrant
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Grant"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                readers-not-found:
                  $ref: "#/components/examples/readers-not-found"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `readers-not-found`: The artifact\
            \ has no list of readers."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Get a grant to download a private artifact
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/reader-confirmations:
    post:
      description: For the owner and operators. Publishers that have seen an epoch
        which the tracker has lost then push again.
      operationId: confirmReaders
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readers"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                readers-not-found:
                  $ref: "#/components/examples/readers-not-found"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `readers-not-found`: The artifact\
            \ has no list of readers."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Confirm the readers after a restore
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/readers:
    get:
      description: For its readers and operators. A public artifact has no list.
      operationId: getReaders
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readers"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                readers-not-found:
                  $ref: "#/components/examples/readers-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`readers-not-found`: The artifact has no list of readers."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get the readers of a private artifact
      tags:
      - artifacts
    put:
      description: "For the owner and operators, also before the first version. Makes\
        \ the artifact private for good. A writer may only repeat the current list."
      operationId: setReaders
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      requestBody:
        content:
          application/json:
            examples:
              group:
                summary: One group
                value:
                  readers:
                  - '@gpu'
            schema:
              $ref: "#/components/schemas/ReadersRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readers"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Replace the readers of an artifact
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/readers/{reader}:
    delete:
      description: "For the owner and operators. The artifact stays private, also\
        \ without readers. Fails if the member would still read it, as a writer or\
        \ through a listed group."
      operationId: removeReader
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: '@gpu'
        in: path
        name: reader
        required: true
        schema:
          type: string
          pattern: "^(@[a-z0-9][a-z0-9._-]{0,31}|[A-Za-z0-9][A-Za-z0-9._-]{0,31})$"
      - description: Whether to remove the entry even if the member keeps its access.
        in: query
        name: entryOnly
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readers"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                readers-not-found:
                  $ref: "#/components/examples/readers-not-found"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `readers-not-found`: The artifact\
            \ has no list of readers."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "409":
          content:
            application/problem+json:
              examples:
                still-admitted:
                  $ref: "#/components/examples/still-admitted"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`still-admitted`: The member would still read the artifact."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Remove a reader
      tags:
      - artifacts
    put:
      description: For the owner and operators. Makes the artifact private for good.
        A member is listed with its current key.
      operationId: addReader
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: '@gpu'
        in: path
        name: reader
        required: true
        schema:
          type: string
          pattern: "^(@[a-z0-9][a-z0-9._-]{0,31}|[A-Za-z0-9][A-Za-z0-9._-]{0,31})$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readers"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Add a reader
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/sequence:
    get:
      description: "A new version must exceed both. Also answers for a name that is\
        \ unused or was removed. After a restore from a backup, lastNumber includes\
        \ the versions that subscribers report."
      operationId: getArtifactSequence
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - description: Also list the removed versions among the 1000 numbers from this
          one.
        in: query
        name: removedFrom
        required: false
        schema:
          type: integer
          format: int64
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sequence"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get the last version number and tag counter
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/tags:
    get:
      description: By name.
      operationId: listTags
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageTag"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List an artifact's tags
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/tags/{tag}:
    delete:
      description: For the owner. The version stays.
      operationId: removeTag
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `artifact-not-found`: Artifact\
            \ not found. `tag-not-found`: Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Remove a tag
      tags:
      - artifacts
    get:
      operationId: getTag
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Tag"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get a tag and the version that it points to
      tags:
      - artifacts
    put:
      description: "For the owner and its writers. The tag must have 1 to 64 letters,\
        \ digits, '.', '_' or '-', start with a letter or digit, and not look like\
        \ a version (v7). After version-conflict, read the sequence and sign again."
      operationId: moveTag
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: Template (replace the signature)
                value:
                  counter: 1790000000001
                  number: 1
                  signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            schema:
              $ref: "#/components/schemas/MoveTagRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Tag"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                bad-signature:
                  $ref: "#/components/examples/bad-signature"
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `bad-signature`: Invalid signature.\
            \ `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
                version-not-found:
                  $ref: "#/components/examples/version-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `artifact-not-found`: Artifact\
            \ not found. `version-not-found`: Version not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "409":
          content:
            application/problem+json:
              examples:
                tag-has-chain:
                  $ref: "#/components/examples/tag-has-chain"
                version-conflict:
                  $ref: "#/components/examples/version-conflict"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`version-conflict`: Version number or tag counter already\
            \ used. `tag-has-chain`: A chain of changes does not allow this."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Create or move a tag
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/versions:
    get:
      description: Newest first.
      operationId: listVersions
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageVersion"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List an artifact's versions
      tags:
      - artifacts
    post:
      description: "For the owner and its writers. The first version creates the artifact,\
        \ whose name must have 1 to 255 bytes in Unicode form NFC, contain none of\
        \ / : \\ * ? % ; and no control characters, not start with a dot, and not\
        \ start or end with a space. docs/internals/artifacts.md specifies the signatures.\
        \ After version-conflict, read the sequence and sign again."
      operationId: publishVersion
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: Template (replace both signatures)
                value:
                  body: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
                  files: 1
                  message: First try
                  number: 1
                  signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                  size: 9
                  tag:
                    counter: 1790000000000
                    name: latest
                    signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                  time: 2026-09-21T14:13:20Z
                  tree: tree-1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f-312
            schema:
              $ref: "#/components/schemas/PublishRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Version"
          description: The same version was already published.
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Version"
          description: Published.
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `bad-content-id`: Invalid content id. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                bad-signature:
                  $ref: "#/components/examples/bad-signature"
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `bad-signature`: Invalid signature.\
            \ `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "409":
          content:
            application/problem+json:
              examples:
                tag-has-chain:
                  $ref: "#/components/examples/tag-has-chain"
                version-conflict:
                  $ref: "#/components/examples/version-conflict"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`version-conflict`: Version number or tag counter already\
            \ used. `tag-has-chain`: A chain of changes does not allow this."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Publish a version and move a tag to it
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/versions/{number}:
    delete:
      description: For the owner and operators. Its number is never used again. Removing
        the last version removes the artifact.
      operationId: removeVersion
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: 1
        in: path
        name: number
        required: true
        schema:
          type: integer
          format: int64
          minimum: 1
      - description: Also remove the tags that point to it. Otherwise a tagged version
          is refused.
        in: query
        name: untag
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
                version-not-found:
                  $ref: "#/components/examples/version-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `artifact-not-found`: Artifact\
            \ not found. `version-not-found`: Version not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "409":
          content:
            application/problem+json:
              examples:
                tag-has-chain:
                  $ref: "#/components/examples/tag-has-chain"
                version-tagged:
                  $ref: "#/components/examples/version-tagged"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`version-tagged`: A tag points to the version. `tag-has-chain`:\
            \ A chain of changes does not allow this."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Remove a version
      tags:
      - artifacts
    get:
      operationId: getVersion
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: 1
        in: path
        name: number
        required: true
        schema:
          type: integer
          format: int64
          minimum: 1
      - description: "A peer to leave out of completeCopies, such as a publisher that\
          \ wants to exit."
        in: query
        name: except
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Version"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                version-not-found:
                  $ref: "#/components/examples/version-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `version-not-found`:\
            \ Version not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get a version by its number
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/writers:
    get:
      operationId: getWriters
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Writers"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
                writers-not-found:
                  $ref: "#/components/examples/writers-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `writers-not-found`: The artifact\
            \ has no list of writers."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get the owner's signed list of an artifact's writers
      tags:
      - artifacts
    put:
      description: "For the owner, also before the first version. A writer can publish\
        \ versions, move tags and retry rollouts. docs/internals/artifacts.md specifies\
        \ the signature."
      operationId: setWriters
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: Template (replace the signature)
                value:
                  counter: 1790000000002
                  signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                  writers:
                  - key: 11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo
                    name: ci
            schema:
              $ref: "#/components/schemas/WritersRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Writers"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                bad-signature:
                  $ref: "#/components/examples/bad-signature"
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `bad-signature`: Invalid signature.\
            \ `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "409":
          content:
            application/problem+json:
              examples:
                version-conflict:
                  $ref: "#/components/examples/version-conflict"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`version-conflict`: Version number or tag counter already\
            \ used."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Replace the list of an artifact's writers
      tags:
      - artifacts
  /api/v1/artifacts/{owner}/{name}/writers/{writer}/disabled:
    delete:
      description: For operators.
      operationId: enableWriter
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: ci
        in: path
        name: writer
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
                writer-not-found:
                  $ref: "#/components/examples/writer-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `writer-not-found`: Writer\
            \ not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Enable a disabled writer
      tags:
      - artifacts
    put:
      description: "For operators. The writer's keys lose their rights to this artifact,\
        \ also in later lists. Their earlier records stay valid."
      operationId: disableWriter
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: ci
        in: path
        name: writer
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
                writer-not-found:
                  $ref: "#/components/examples/writer-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `writer-not-found`: Writer\
            \ not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Disable a writer
      tags:
      - artifacts
  /api/v1/assignments:
    get:
      description: "One for each existing tag that your subscriptions cover, by owner,\
        \ name and tag."
      operationId: listAssignments
      parameters:
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageAssignment"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List your assignments
      tags:
      - rollouts
  /api/v1/audit:
    get:
      description: Newest first.
      operationId: listAuditEntries
      parameters:
      - description: "Only entries by or about this member, or about its artifacts."
        example: ann
        in: query
        name: name
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: "Only this action, such as `join`, `ban` or `push`."
        in: query
        name: action
        required: false
        schema:
          type: string
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageAuditEntry"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Read the audit log
      tags:
      - operator
  /api/v1/bans:
    get:
      description: "Available to every signed-in peer. Peers enforce bans themselves,\
        \ and refuse the credentials of the listed keys."
      operationId: listBans
      parameters:
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageBan"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List banned names
      tags:
      - operator
  /api/v1/bans/{name}:
    delete:
      description: Also lifts the bans of other names with the same key.
      operationId: unbanPeer
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Lift a ban
      tags:
      - operator
    put:
      description: "Revokes the tokens of every name with that key, and blocks their\
        \ registration and sign-in. Other peers reject them from their next heartbeat.\
        \ Offers remain until the name is deregistered. The invitation that the machine\
        \ joined by is replaced first."
      operationId: banPeer
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: "Leave the machine's invitation usable, so that its link admits\
          \ the machine again."
        in: query
        name: keepInvitation
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Replacements"
          description: "Done. The machine's invitation was usable, and has been replaced."
        "204":
          description: Done. No invitation was replaced.
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Ban a name and its key
      tags:
      - operator
  /api/v1/blocks:
    get:
      operationId: listBlocks
      parameters:
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageBlock"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List the peers that you have blocked
      tags:
      - blocks
  /api/v1/blocks/{name}:
    delete:
      operationId: unblock
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                not-blocked:
                  $ref: "#/components/examples/not-blocked"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `not-blocked`: Name not blocked."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Unblock a peer
      tags:
      - blocks
    put:
      description: "Covers messages, private links and presence. The block follows\
        \ the key, so it survives deregistration. For a name without a key, it lasts\
        \ until that name is deregistered."
      operationId: block
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Block"
          description: Created
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "409":
          content:
            application/problem+json:
              examples:
                already-blocked:
                  $ref: "#/components/examples/already-blocked"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`already-blocked`: Name already blocked."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "422":
          content:
            application/problem+json:
              examples:
                yourself:
                  $ref: "#/components/examples/yourself"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`yourself`: Cannot target yourself."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Block a peer
      tags:
      - blocks
  /api/v1/broadcasts:
    post:
      description: "Peers that have blocked the sender are skipped, and only counted."
      operationId: broadcast
      requestBody:
        content:
          application/json:
            examples:
              plain:
                summary: To all online peers
                value:
                  text: hello all
            schema:
              $ref: "#/components/schemas/BroadcastRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broadcast"
          description: A message with this id was already stored.
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broadcast"
          description: The message was stored.
        "400":
          content:
            application/problem+json:
              examples:
                empty-message:
                  $ref: "#/components/examples/empty-message"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                message-too-long:
                  $ref: "#/components/examples/message-too-long"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `empty-message`: Empty message. `message-too-long`: Message\
            \ too long."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "409":
          content:
            application/problem+json:
              examples:
                message-id-used:
                  $ref: "#/components/examples/message-id-used"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`message-id-used`: Message id already used."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Broadcast a message to all online peers
      tags:
      - messages
  /api/v1/challenges:
    post:
      description: "Registering with a key and signing in both require a signed nonce.\
        \ It is valid once, for one minute, at any tracker of the cluster."
      operationId: createChallenge
      requestBody:
        content:
          application/json:
            examples:
              register:
                summary: Register ann
                value:
                  name: ann
                  purpose: register
              signIn:
                summary: Sign in as ann
                value:
                  name: ann
                  purpose: sign-in
            schema:
              $ref: "#/components/schemas/ChallengeRequest"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Challenge"
          description: Created
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: Store unavailable."
      security: []
      summary: Get a nonce to sign
      tags:
      - sessions
  /api/v1/contents:
    get:
      description: "Lists the contents that any peer offers or holds, online or offline,\
        \ sorted by id. Use `prefix` to expand an abbreviated id. The contents of\
        \ private artifacts are listed too, without names."
      operationId: listContents
      parameters:
      - description: "The start of a content id, at least 8 hex digits."
        example: b283788f
        in: query
        name: prefix
        required: false
        schema:
          type: string
          pattern: "^([0-9a-fA-F]{8,64}|[0-9a-fA-F]{64}-[0-9]*(-[cn]?[0-9]*)?)$"
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageContent"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List contents
      tags:
      - contents
  /api/v1/contents/{content}:
    get:
      description: Fails with `content-not-found` if no peer offers or holds it.
      operationId: getContent
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: path
        name: content
        required: true
        schema:
          type: string
          description: "A content id: ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT.\
            \ SIZE is below 2^53. A suffix must give a non-standard layout of at most\
            \ 65,536 non-empty chunks. `fileswarm id FILE` prints it."
          pattern: "^([0-9a-f]{64}-[1-9][0-9]{0,15}(-[cn][1-9][0-9]{0,15})?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0)$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Content"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter. `bad-content-id`: Invalid content id."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "404":
          content:
            application/problem+json:
              examples:
                content-not-found:
                  $ref: "#/components/examples/content-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`content-not-found`: Content not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get a content
      tags:
      - contents
  /api/v1/contents/{content}/fetchers:
    post:
      description: "Returns other peers that are downloading the content, so that\
        \ they can connect before they hold any chunks. This tracker lists the caller\
        \ for 30 seconds; repeat the request to stay listed. If there are more than\
        \ `limit`, returns a random sample. Requires a key (`no-key`)."
      operationId: joinFetchers
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: path
        name: content
        required: true
        schema:
          type: string
          description: "A content id: ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT.\
            \ SIZE is below 2^53. A suffix must give a non-standard layout of at most\
            \ 65,536 non-empty chunks. `fileswarm id FILE` prints it."
          pattern: "^([0-9a-f]{64}-[1-9][0-9]{0,15}(-[cn][1-9][0-9]{0,15})?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0)$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 20
          maximum: 50
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Fetchers"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `bad-content-id`: Invalid\
            \ content id."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Join the downloaders of a content
      tags:
      - swarm
  /api/v1/contents/{content}/holders:
    get:
      description: "If there are more than `limit`, returns a random sample that favors\
        \ peers with more of the requested chunks. Fails with `content-not-found`\
        \ if no peer offers or holds the content, and with `no-such-chunk` if a chunk\
        \ number is out of range."
      operationId: listHolders
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: path
        name: content
        required: true
        schema:
          type: string
          description: "A content id: ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT.\
            \ SIZE is below 2^53. A suffix must give a non-standard layout of at most\
            \ 65,536 non-empty chunks. `fileswarm id FILE` prints it."
          pattern: "^([0-9a-f]{64}-[1-9][0-9]{0,15}(-[cn][1-9][0-9]{0,15})?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0)$"
      - description: "Chunk numbers, such as 0,2,3 (default: all)."
        in: query
        name: chunks
        required: false
        schema:
          type: array
          items:
            type: integer
            format: int32
            maximum: 65535
            minimum: 0
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 50
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Holders"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                no-such-chunk:
                  $ref: "#/components/examples/no-such-chunk"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `bad-content-id`: Invalid\
            \ content id. `no-such-chunk`: Chunk not found."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "404":
          content:
            application/problem+json:
              examples:
                content-not-found:
                  $ref: "#/components/examples/content-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`content-not-found`: Content not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List the online holders of a content
      tags:
      - swarm
  /api/v1/contents/{content}/neighbors:
    post:
      description: The importers divide the chunks and fetch them from other sites;
        the rest of the site fetches from its neighbors. This tracker lists the caller
        for 30 seconds; repeat the request to stay listed. Requires a key (`no-key`).
      operationId: joinNeighbors
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: path
        name: content
        required: true
        schema:
          type: string
          description: "A content id: ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT.\
            \ SIZE is below 2^53. A suffix must give a non-standard layout of at most\
            \ 65,536 non-empty chunks. `fileswarm id FILE` prints it."
          pattern: "^([0-9a-f]{64}-[1-9][0-9]{0,15}(-[cn][1-9][0-9]{0,15})?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0)$"
      requestBody:
        content:
          application/json:
            examples:
              share:
                summary: A download that takes a share
                value:
                  selection: 3fba6cad
                  startedAtMillis: 1790000000000
            schema:
              $ref: "#/components/schemas/NeighborsRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Neighbors"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `bad-content-id`: Invalid content id. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Join your site's downloaders of a content
      tags:
      - swarm
  /api/v1/events:
    get:
      description: |-
        Each session has one stream; opening another closes the first. Events may be delivered more than once. Treat them as hints, and the resources as authoritative.

        | event | data |
        |---|---|
        | `ready` | `{trackerId, leaseSeconds, narrowed}`; always first |
        | `peer-online` | a Peer; also sent when its addresses change |
        | `peer-offline` | `{name, lastSeenAt}` |
        | `offers` | `{added: [Offer], removed: [{content, name, owner}]}`, batched for up to 250 ms |
        | `message` | a Message, which stays in your inbox until you acknowledge it |
        | `introduction` | `{from: Peer, credential, credentialExpiresAt}`: a peer requests a private link |
        | `dial-back` | a Peer that needs you and may be unable to connect; connect to it (topic `introductions`) |
        | `assignment` | an Assignment: a tag that you subscribe to has moved, its phase, attempt or canaries changed, or the time of your soak is up |
        | `rollout` | a Rollout of an artifact in `watch`: at the start, and when its phase or a subscriber's state changes |
        | `change` | `{tag: Tag, change}`: another member has sent a small change of an artifact in `watch` to this tracker; a `rollout` event follows |
        | `archives` | `{owner, name}`: an archive of an artifact in `watch` has reported a change |
        | `readers` | `{artifact}`: the readers of a private artifact that you read have changed; renew its grant |
        | `resync` | `{reason}`: events were missed; reload the resources |
        | `cursor` | `{}`: only advances the event id |
        | `goodbye` | `{reason}`: `shutting-down`, `too-slow`, `replaced`, `narrowed` or `signed-out`; the stream ends |

        To resume, send the id of the last event as `Last-Event-ID` to any tracker of the cluster. Events are kept for about 15 minutes. A keep-alive comment is sent every 10 seconds.

        Swagger UI shows nothing until the stream ends. Use `curl -N` to watch events live.
      operationId: streamEvents
      parameters:
      - description: "Topics to subscribe to (default: all)."
        in: query
        name: topics
        required: false
        schema:
          type: array
          items:
            type: string
            enum:
            - presence
            - files
            - messages
            - introductions
            - rollouts
      - description: "An artifact, as OWNER/NAME, for which to send `rollout` events.\
          \ Repeat it for up to 100."
        in: query
        name: watch
        required: false
        schema:
          type: array
          items:
            type: string
            not:
              type: string
              pattern: "/[.\\p{Z}]|\\p{Z}$"
            pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}/[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\\
              x9F\\u2028-\\u202E\\u2066-\\u2069]{1,255}$"
          maxItems: 100
      - description: The id of the last event received.
        in: header
        name: Last-Event-ID
        required: false
        schema:
          type: string
      - description: "Same as `Last-Event-ID`, for clients that cannot set headers."
        in: query
        name: lastEventId
        required: false
        schema:
          type: string
      - description: "With `narrow-presence`, a tracker that has more than 100 streams\
          \ sends presence events only for machines that offer files. `ready` says\
          \ whether it does."
        in: header
        name: Prefer
        required: false
        schema:
          type: string
      responses:
        "200":
          content:
            text/event-stream:
              schema:
                type: string
          description: The event stream.
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Stream events (server-sent events)
      tags:
      - events
  /api/v1/introductions:
    post:
      description: Returns what is needed to open a private link. Both peers need
        a key (no-key). The other peer receives the caller's details in an `introduction`
        event.
      operationId: introduce
      requestBody:
        content:
          application/json:
            examples:
              toAnn:
                summary: Request an introduction to ann
                value:
                  to: ann
            schema:
              $ref: "#/components/schemas/IntroductionRequest"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Introduction"
          description: Created
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                blocked:
                  $ref: "#/components/examples/blocked"
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required. `blocked`:\
            \ Blocked by the recipient."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "409":
          content:
            application/problem+json:
              examples:
                peer-offline:
                  $ref: "#/components/examples/peer-offline"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`peer-offline`: Peer offline."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "422":
          content:
            application/problem+json:
              examples:
                yourself:
                  $ref: "#/components/examples/yourself"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`yourself`: Cannot target yourself."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Request an introduction to an online peer
      tags:
      - introductions
  /api/v1/invitations:
    get:
      description: Sorted by id.
      operationId: listInvitations
      parameters:
      - in: query
        name: usable
        required: false
        schema:
          type: boolean
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageInvitation"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List invitations
      tags:
      - operator
    post:
      operationId: createInvitation
      requestBody:
        content:
          application/json:
            examples:
              group:
                summary: Ten machines of one group
                value:
                  groups:
                  - gpu
                  uses: 10
            schema:
              $ref: "#/components/schemas/InvitationRequest"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IssuedInvitation"
          description: Created
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Create an invitation
      tags:
      - operator
  /api/v1/invitations/{id}:
    delete:
      description: The members that joined by it stay. Can be repeated.
      operationId: revokeInvitation
      parameters:
      - description: "An id, or `standing`."
        example: standing
        in: path
        name: id
        required: true
        schema:
          type: string
          pattern: "^([0-9a-f]{12}|standing)$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Invitation"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                invitation-not-found:
                  $ref: "#/components/examples/invitation-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`invitation-not-found`: Invitation not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Revoke an invitation
      tags:
      - operator
  /api/v1/listings/{owner}/{name}:
    put:
      description: For the owner and its writers. It replaces an earlier listing of
        the same tree. docs/internals/search.md specifies the format and its limits.
      operationId: putListing
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: The file docs/hello.txt (replace the tree)
                value:
                  listing: eJyzVEjJTy7Wz0jNycnXK6koYQAAM8kF1A
                  tree: tree-1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f-312
            schema:
              $ref: "#/components/schemas/ListingRequest"
        required: true
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                listing-not-found:
                  $ref: "#/components/examples/listing-not-found"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
                version-not-found:
                  $ref: "#/components/examples/version-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `version-not-found`: Version\
            \ not found. `listing-not-found`: The version has no listing."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Send the listing of a version
      tags:
      - paths
  /api/v1/members:
    get:
      description: Sorted by name.
      operationId: listMembers
      parameters:
      - description: A part of the name.
        in: query
        name: q
        required: false
        schema:
          type: string
          pattern: "^.{0,64}$"
      - in: query
        name: group
        required: false
        schema:
          type: string
          pattern: "^[a-z0-9][a-z0-9._-]{0,31}$"
      - in: query
        name: site
        required: false
        schema:
          type: string
          pattern: "^[a-z0-9][a-z0-9._-]{0,31}$"
      - description: An invitation's id.
        in: query
        name: invitation
        required: false
        schema:
          type: string
      - in: query
        name: online
        required: false
        schema:
          type: boolean
      - in: query
        name: banned
        required: false
        schema:
          type: boolean
      - in: query
        name: outdated
        required: false
        schema:
          type: boolean
      - in: query
        name: reachability
        required: false
        schema:
          type: string
          pattern: ^(reachable|unreachable|not-listening|unknown)$
      - description: Include ephemeral members that are offline.
        in: query
        name: vanished
        required: false
        schema:
          type: boolean
          default: false
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageMember"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List members
      tags:
      - operator
  /api/v1/members/{name}:
    get:
      description: "Includes its invitation, the artifacts that it owns or writes,\
        \ and its last reports."
      operationId: getMember
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MemberDetails"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Get a member's details
      tags:
      - operator
  /api/v1/members/{name}/groups/{group}:
    delete:
      description: Can be repeated.
      operationId: removeFromGroup
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: gpu
        in: path
        name: group
        required: true
        schema:
          type: string
          pattern: "^[a-z0-9][a-z0-9._-]{0,31}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Remove a member from a group
      tags:
      - operator
    put:
      description: Can be repeated.
      operationId: addToGroup
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: gpu
        in: path
        name: group
        required: true
        schema:
          type: string
          pattern: "^[a-z0-9][a-z0-9._-]{0,31}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Add a member to a group
      tags:
      - operator
  /api/v1/messages:
    get:
      description: "Oldest first. Messages stay in the inbox until you acknowledge\
        \ them. Use `after` only for paging, and start each new check without it."
      operationId: listMessages
      parameters:
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageMessage"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List your messages
      tags:
      - messages
    post:
      description: "The recipient may be offline. Messages from one sender arrive\
        \ in order. Fails with `inbox-full` if the recipient has 1,000 unacknowledged\
        \ messages."
      operationId: sendMessage
      requestBody:
        content:
          application/json:
            examples:
              plain:
                summary: A message
                value:
                  text: hello ann
                  to: ann
              repeatable:
                summary: "With an id, so that a retry is safe"
                value:
                  id: m-1
                  text: hello ann
                  to: ann
            schema:
              $ref: "#/components/schemas/MessageRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SentMessage"
          description: A message with this id was already stored.
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SentMessage"
          description: The message was stored.
        "400":
          content:
            application/problem+json:
              examples:
                empty-message:
                  $ref: "#/components/examples/empty-message"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                message-too-long:
                  $ref: "#/components/examples/message-too-long"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name. `empty-message`: Empty message.\
            \ `message-too-long`: Message too long."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                blocked:
                  $ref: "#/components/examples/blocked"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `blocked`: Blocked by the recipient."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "409":
          content:
            application/problem+json:
              examples:
                inbox-full:
                  $ref: "#/components/examples/inbox-full"
                message-id-used:
                  $ref: "#/components/examples/message-id-used"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`inbox-full`: Inbox full. `message-id-used`: Message id already\
            \ used."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "422":
          content:
            application/problem+json:
              examples:
                yourself:
                  $ref: "#/components/examples/yourself"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`yourself`: Cannot target yourself."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Send a direct message
      tags:
      - messages
  /api/v1/messages/acknowledgements:
    post:
      description: Deletes the messages from your inbox. Safe to repeat.
      operationId: acknowledgeMessages
      requestBody:
        content:
          application/json:
            examples:
              read:
                summary: Acknowledge two messages
                value:
                  ids:
                  - 1790000000000-00c0ffee00
                  - m-2
            schema:
              $ref: "#/components/schemas/AcknowledgementRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Inbox"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Acknowledge messages
      tags:
      - messages
  /api/v1/mirror-records:
    get:
      description: "By repository, name and mirror. Any member can publish records,\
        \ and the tracker does not check their signatures."
      operationId: listMirrorRecords
      parameters:
      - in: query
        name: kind
        required: false
        schema:
          type: string
          default: file
          pattern: ^(patterns|revision|listing|file)$
      - description: "Such as hf://org/repo, in lower case."
        in: query
        name: repository
        required: false
        schema:
          type: string
          pattern: "^[^\\x00-\\x20]{1,255}$"
      - in: query
        name: name
        required: false
        schema:
          type: string
          pattern: "^[^\\x00-\\x20]{1,255}$"
      - in: query
        name: mirror
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageMirrorRecord"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List the mirrors' records of one kind
      tags:
      - mirrors
    post:
      description: "A record replaces an older one of the same kind, repository and\
        \ name. Beyond its quota, the caller's oldest records are dropped. docs/internals/mirror.md\
        \ specifies the records."
      operationId: publishMirrorRecords
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: Template (replace the key and the signature)
                value:
                  items:
                  - discardedAt: 0
                    key: 11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo
                    kind: patterns
                    name: '*'
                    path: ""
                    repository: '*'
                    signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                    time: 1790000000000
                    value: hf://Qwen/*
            schema:
              $ref: "#/components/schemas/MirrorRecordsRequest"
        required: true
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `bad-content-id`: Invalid content id."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Publish records as a mirror
      tags:
      - mirrors
  /api/v1/missing-listings:
    get:
      description: "The tagged and previous versions without a listing, of one owner's\
        \ artifacts that you may write. A tagged version with a copy counts as one.\
        \ A change counts only if its checkpoint has no listing, and that is listed\
        \ too."
      operationId: listMissingListings
      parameters:
      - description: Omit it for your own artifacts.
        in: query
        name: owner
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageMissingListing"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List the listings that you could send
      tags:
      - paths
  /api/v1/offers:
    delete:
      description: Withdraws one of your offers. The operator can withdraw any offer
        by naming its `owner`. Fails with `offer-not-found` if nothing matches.
      operationId: withdrawOffer
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: query
        name: content
        required: true
        schema:
          type: string
          description: "A content id: ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT.\
            \ SIZE is below 2^53. A suffix must give a non-standard layout of at most\
            \ 65,536 non-empty chunks. `fileswarm id FILE` prints it."
          pattern: "^([0-9a-f]{64}-[1-9][0-9]{0,15}(-[cn][1-9][0-9]{0,15})?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0)$"
      - description: The file name. Omit it to withdraw all of the owner's offers
          of this content.
        in: query
        name: name
        required: false
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^\\.\\.?$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\u3164\\\
              uFFA0]*$"
          pattern: "^[^/\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - description: The offer's owner; required with the operator token.
        in: query
        name: owner
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `bad-content-id`: Invalid\
            \ content id. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                offer-not-found:
                  $ref: "#/components/examples/offer-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`offer-not-found`: Offer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Withdraw an offer
      tags:
      - offers
    get:
      description: |-
        Lists all offers, or searches their names for `q`. No agent serves an offer marked `agentless`.

        Sorted by lower-case name, then owner, then content id. In a search, exact matches of the first word come before prefix matches. With `online`, a page may be short although more follow: continue until `next` is null.
      operationId: listOffers
      parameters:
      - description: "Search words. Each must match the start of a word in the name,\
          \ or of a part of it such as `Report` or `2026` in `QuarterlyReport2026`,\
          \ or any part of text in a script without spaces, such as Chinese. Case,\
          \ accents and punctuation are ignored."
        examples:
          list:
            summary: List all offers
            value: ""
          search:
            summary: Search for hello
            value: hello
        in: query
        name: q
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 0
          not:
            type: string
            pattern: "^\\s*[^\\p{L}\\p{N}\\s][^\\p{L}\\p{N}]*$"
      - description: The exact file name (case-sensitive).
        in: query
        name: name
        required: false
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^\\.\\.?$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\u3164\\\
              uFFA0]*$"
          pattern: "^[^/\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - description: "Only names with this extension, such as `c` or `tar.gz`, ignoring\
          \ case."
        in: query
        name: extension
        required: false
        schema:
          type: string
          pattern: "^[A-Za-z0-9][A-Za-z0-9._+~-]{0,31}$"
      - in: query
        name: owner
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: Minimum size in bytes.
        in: query
        name: minSize
        required: false
        schema:
          type: integer
          format: int64
          minimum: 0
      - description: Maximum size in bytes.
        in: query
        name: maxSize
        required: false
        schema:
          type: integer
          format: int64
          minimum: 0
      - description: Filter by whether the owner is online.
        in: query
        name: online
        required: false
        schema:
          type: boolean
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOffer"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List or search offers
      tags:
      - offers
      - quick-start
    post:
      description: |-
        Lists up to 1,000 files under your name, without their data. `fileswarm id FILE` prints a content id.

        If any entry is invalid, none is offered. Repeating an offer changes nothing and returns `already-offered`.

        An offer uploads nothing. A name without a key, as registered with curl or Swagger UI, has no agent to serve the data, and its offers are listed as `agentless`. To share a file's data, run `fileswarm offer FILE`.
      operationId: offer
      requestBody:
        content:
          application/json:
            examples:
              one:
                summary: One small file (`fileswarm id FILE` prints the id; sha256sum
                  does not)
                value:
                  offers:
                  - content: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
                    name: hello.txt
            schema:
              $ref: "#/components/schemas/OfferRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OfferResult"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                bad-content-id:
                  $ref: "#/components/examples/bad-content-id"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `bad-content-id`: Invalid content id."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Offer files
      tags:
      - offers
      - quick-start
  /api/v1/overview:
    get:
      description: "The totals are cached for 20 times as long as they took to count,\
        \ so they lag on a large tracker."
      operationId: getOverview
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Overview"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get totals and the store's health
      tags:
      - overview
  /api/v1/paths:
    get:
      description: "Looks into the version that `fileswarm get OWNER/NAME` fetches,\
        \ of each artifact that you may read. Files with all words in their name come\
        \ first, and the artifacts take turns."
      operationId: searchPaths
      parameters:
      - description: "Words, as for offers. They match the file's name and its folders."
        example: hello
        in: query
        name: q
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 0
          not:
            type: string
            pattern: "^\\s*[^\\p{L}\\p{N}\\s][^\\p{L}\\p{N}]*$"
      - description: The exact file name (case-sensitive).
        in: query
        name: name
        required: false
        schema:
          type: string
      - description: "Only names with this extension, such as `c` or `tar.gz`, ignoring\
          \ case."
        in: query
        name: extension
        required: false
        schema:
          type: string
          pattern: "^[A-Za-z0-9][A-Za-z0-9._+~-]{0,31}$"
      - in: query
        name: owner
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: Minimum size in bytes.
        in: query
        name: minSize
        required: false
        schema:
          type: integer
          format: int64
          minimum: 0
      - description: Maximum size in bytes.
        in: query
        name: maxSize
        required: false
        schema:
          type: integer
          format: int64
          minimum: 0
      - description: Filter by whether the owner is online.
        in: query
        name: online
        required: false
        schema:
          type: boolean
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FoundPaths"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Search the files in pushed folders
      tags:
      - paths
  /api/v1/paths/{owner}/{name}:
    get:
      description: "Lists the version that a search looks into, by name. Links and\
        \ empty folders are left out."
      operationId: listFolder
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - description: "A folder, such as `docs/protocols`. Omit it for the top."
        in: query
        name: path
        required: false
        schema:
          type: string
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageFolderEntry"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                folder-not-found:
                  $ref: "#/components/examples/folder-not-found"
                listing-not-found:
                  $ref: "#/components/examples/listing-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found. `listing-not-found`: The version has no listing. `folder-not-found`:\
            \ Folder not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List one level of a pushed folder
      tags:
      - paths
  /api/v1/peers:
    get:
      operationId: listPeers
      parameters:
      - description: Return only online peers (true) or only offline peers (false).
        in: query
        name: online
        required: false
        schema:
          type: boolean
      - description: "Return only peers seen within this period, in seconds or as\
          \ an ISO 8601 duration such as PT10M."
        in: query
        name: since
        required: false
        schema:
          type: string
          not:
            type: string
            pattern: "[PT]$"
          pattern: "^([0-2]?[0-9]{1,9}|P([0-9]{1,4}D)?(T([0-9]{1,5}H)?([0-9]{1,7}M)?([0-9]{1,9}(\\\
            .[0-9]{1,9})?S)?)?)$"
      - description: The `next` cursor of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PagePeer"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List peers
      tags:
      - peers
    post:
      description: |-
        Returns a `token` for the other operations. If the name is taken, choose another. A closed tracker also needs `joinSecret`.

        With a key, sign a challenge for the purpose `register`. The name then belongs to that key until it is deregistered, and registering it again signs in (200). A name without a key can read and send messages, cannot serve files, and expires after 24 hours without use. An ephemeral invitation appends a suffix to the name, so use the name in the response.
      operationId: registerPeer
      requestBody:
        content:
          application/json:
            examples:
              keyless:
                summary: Without a key (cannot serve files)
                value:
                  name: swagger-example
              withKey:
                summary: With a key (replace the nonce and signature)
                value:
                  key: 11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo
                  name: ann
                  nonce: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                  signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                  tcpPort: 55000
                  udpPort: 55000
            schema:
              $ref: "#/components/schemas/RegisterRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Session"
          description: "The caller already owned the name, and is signed in."
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Session"
          description: Registered and signed in.
        "400":
          content:
            application/problem+json:
              examples:
                challenge-expired:
                  $ref: "#/components/examples/challenge-expired"
                challenge-invalid:
                  $ref: "#/components/examples/challenge-invalid"
                challenge-used:
                  $ref: "#/components/examples/challenge-used"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name. `challenge-invalid`: Invalid\
            \ nonce. `challenge-expired`: Nonce expired. `challenge-used`: Nonce already\
            \ used."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                bad-signature:
                  $ref: "#/components/examples/bad-signature"
                banned:
                  $ref: "#/components/examples/banned"
                invitation-expired:
                  $ref: "#/components/examples/invitation-expired"
                invitation-revoked:
                  $ref: "#/components/examples/invitation-revoked"
                invitation-used-up:
                  $ref: "#/components/examples/invitation-used-up"
                join-secret-required:
                  $ref: "#/components/examples/join-secret-required"
                join-secret-wrong:
                  $ref: "#/components/examples/join-secret-wrong"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`bad-signature`: Invalid signature. `join-secret-required`:\
            \ Join secret required. `join-secret-wrong`: Wrong join secret. `invitation-expired`:\
            \ Invitation expired. `invitation-used-up`: Invitation used up. `invitation-revoked`:\
            \ Invitation revoked. `banned`: Name banned."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "409":
          content:
            application/problem+json:
              examples:
                name-not-reusable:
                  $ref: "#/components/examples/name-not-reusable"
                name-taken:
                  $ref: "#/components/examples/name-taken"
                succession-required:
                  $ref: "#/components/examples/succession-required"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`name-taken`: Name already taken. `name-not-reusable`: Name\
            \ cannot be taken over. `succession-required`: The invitation replaces\
            \ a key."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Register a name
      tags:
      - peers
      - quick-start
  /api/v1/peers/{name}:
    delete:
      description: "Releases your own name, or any name for an operator, and removes\
        \ its offers, holdings and tokens. Can be repeated with the revoked token\
        \ until the name is registered again. For an operator, the invitation that\
        \ the machine joined by is replaced first."
      operationId: deregisterPeer
      parameters:
      - example: swagger-example
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: "Leave the machine's invitation usable, so that its link admits\
          \ the machine again."
        in: query
        name: keepInvitation
        required: false
        schema:
          type: boolean
          default: false
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Replacements"
          description: "Done. The machine's invitation was usable, and has been replaced."
        "204":
          description: Done. No invitation was replaced.
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Deregister a name
      tags:
      - peers
      - quick-start
    get:
      operationId: getPeer
      parameters:
      - example: swagger-example
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Peer"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get a peer
      tags:
      - peers
    patch:
      description: Omitted fields are unchanged. The source address of your connection
        is always listed.
      operationId: updateAddresses
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      requestBody:
        content:
          application/json:
            examples:
              ports:
                summary: Change both ports
                value:
                  tcpPort: 55001
                  udpPort: 55001
            schema:
              $ref: "#/components/schemas/AddressRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Peer"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "422":
          content:
            application/problem+json:
              examples:
                host-not-verified:
                  $ref: "#/components/examples/host-not-verified"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`host-not-verified`: Address not verified."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Change your ports and host
      tags:
      - peers
  /api/v1/peers/{name}/addresses:
    put:
      description: "For addresses that the tracker cannot observe, such as those of\
        \ the other IP version. The tracker connects to your TCP port at each, and\
        \ lists those where your key answers until the next sign-in."
      operationId: setExtraAddresses
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      requestBody:
        content:
          application/json:
            examples:
              none:
                summary: Clear the extra addresses
                value:
                  addresses: []
            schema:
              $ref: "#/components/schemas/ExtraAddressesRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Peer"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Advertise more of your IP addresses
      tags:
      - peers
  /api/v1/peers/{name}/connectivity:
    put:
      description: "Members that the tracker sees at your public address also get\
        \ your local addresses. Unless a probe succeeds, you get a `dial-back` event\
        \ when a downloader needs you. The report lasts until the next sign-in."
      operationId: reportConnectivity
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      requestBody:
        content:
          application/json:
            examples:
              nat:
                summary: A machine behind NAT
                value:
                  localHosts:
                  - 192.168.1.20
            schema:
              $ref: "#/components/schemas/ConnectivityRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Connectivity"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: "Report your local addresses, and test your port"
      tags:
      - peers
  /api/v1/peers/{name}/heartbeat:
    post:
      description: Keeps the peer online for 30 seconds; send one every 10 seconds.
        An announcement also renews the lease.
      operationId: heartbeat
      parameters:
      - example: swagger-example
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      requestBody:
        content:
          application/json:
            examples:
              alive:
                summary: Renew the lease
                value:
                  epoch: 1
                  sequence: 1
            schema:
              $ref: "#/components/schemas/HeartbeatRequest"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HeartbeatAnswer"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Renew your lease
      tags:
      - peers
  /api/v1/peers/{name}/status:
    put:
      description: "Replaces the previous report. Only operators see it, except for\
        \ the site."
      operationId: reportStatus
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      requestBody:
        content:
          application/json:
            examples:
              site:
                summary: A machine in Berlin
                value:
                  site: berlin
            schema:
              $ref: "#/components/schemas/StatusRequest"
        required: true
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Report your site and free disk space
      tags:
      - peers
  /api/v1/peers/{name}/successions:
    get:
      description: "Oldest first, in one page."
      operationId: listSuccessions
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageSuccession"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List the changes of a member's key
      tags:
      - artifacts
    post:
      description: "Bans the former key for good, and lifts a ban of the name. Writers\
        \ have no rights until the new key signs their list. Can be repeated. docs/internals/artifacts.md\
        \ specifies the signatures."
      operationId: replaceKey
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: "Template (replace the secret, the keys and the signature)"
                value:
                  artifacts: []
                  formerKey: 11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo
                  joinSecret: SECRET
                  newKey: 11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo
                  signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            schema:
              $ref: "#/components/schemas/SuccessionRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Succession"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "403":
          content:
            application/problem+json:
              examples:
                bad-signature:
                  $ref: "#/components/examples/bad-signature"
                banned:
                  $ref: "#/components/examples/banned"
                invitation-expired:
                  $ref: "#/components/examples/invitation-expired"
                invitation-revoked:
                  $ref: "#/components/examples/invitation-revoked"
                invitation-used-up:
                  $ref: "#/components/examples/invitation-used-up"
                join-secret-wrong:
                  $ref: "#/components/examples/join-secret-wrong"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `bad-signature`: Invalid signature.\
            \ `join-secret-wrong`: Wrong join secret. `invitation-expired`: Invitation\
            \ expired. `invitation-used-up`: Invitation used up. `invitation-revoked`:\
            \ Invitation revoked. `banned`: Name banned."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "409":
          content:
            application/problem+json:
              examples:
                version-conflict:
                  $ref: "#/components/examples/version-conflict"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`version-conflict`: Version number or tag counter already\
            \ used."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: Store unavailable."
      security: []
      summary: Replace a member's key
      tags:
      - artifacts
  /api/v1/rollouts:
    get:
      description: "By owner, name and tag. Without an owner or a name, only those\
        \ that have subscribers. A short page need not be the last: follow 'next'\
        \ until it is null."
      operationId: listRollouts
      parameters:
      - in: query
        name: owner
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: An artifact's whole name. Case matters.
        in: query
        name: name
        required: false
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - in: query
        name: status
        required: false
        schema:
          type: string
          pattern: ^(running|complete|failed)$
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageRollout"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List rollouts
      tags:
      - rollouts
  /api/v1/rollouts/{owner}/{name}/{tag}:
    get:
      description: "Every tag has one, even without subscribers."
      operationId: getRollout
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Rollout"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: Get a tag's rollout
      tags:
      - rollouts
  /api/v1/rollouts/{owner}/{name}/{tag}/moves:
    get:
      description: "Newest first, in one page: the last 20 moves, and some older good\
        \ ones. A rollback goes to the newest earlier move that is good."
      operationId: listTagMoves
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageMove"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List a tag's recent moves
      tags:
      - rollouts
  /api/v1/rollouts/{owner}/{name}/{tag}/promote:
    post:
      description: "For the owner, writers and operators. Lets the subscribers after\
        \ the canaries switch, in a pause, in a soak whose canaries are live, or with\
        \ `noEligibleCanary`. Changes nothing if the rollout is rolling or released."
      operationId: promoteRollout
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Rollout"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "409":
          content:
            application/problem+json:
              examples:
                rollout-not-paused:
                  $ref: "#/components/examples/rollout-not-paused"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`rollout-not-paused`: The rollout is not paused."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Promote a paused or soaking rollout
      tags:
      - rollouts
  /api/v1/rollouts/{owner}/{name}/{tag}/retry:
    post:
      description: "For the owner, writers and operators. Starts the next attempt:\
        \ failed subscribers try again, agents restart their unhealthy servers, and\
        \ a halted rollout returns to the phase in which it halted. Offline subscribers\
        \ lose their places, and a soak starts again."
      operationId: retryRollout
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Rollout"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Retry a rollout
      tags:
      - rollouts
  /api/v1/rollouts/{owner}/{name}/{tag}/subscribers:
    get:
      description: By name.
      operationId: listRolloutSubscribers
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      - in: query
        name: state
        required: false
        schema:
          type: string
          pattern: ^(offline|waiting|downloading|staged|live|failed)$
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageSubscriber"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List a rollout's subscribers
      tags:
      - rollouts
  /api/v1/sessions:
    post:
      description: "Takes a signed challenge for the purpose `sign-in`. Returns a\
        \ credential and a token that is valid for 24 hours, and marks the peer online.\
        \ Earlier tokens stay valid."
      operationId: signIn
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: Template (replace the nonce and signature)
                value:
                  name: ann
                  nonce: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                  signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                  tcpPort: 55000
                  udpPort: 55000
            schema:
              $ref: "#/components/schemas/SignInRequest"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Session"
          description: Created
        "400":
          content:
            application/problem+json:
              examples:
                challenge-expired:
                  $ref: "#/components/examples/challenge-expired"
                challenge-invalid:
                  $ref: "#/components/examples/challenge-invalid"
                challenge-used:
                  $ref: "#/components/examples/challenge-used"
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name. `challenge-invalid`: Invalid\
            \ nonce. `challenge-expired`: Nonce expired. `challenge-used`: Nonce already\
            \ used."
        "403":
          content:
            application/problem+json:
              examples:
                bad-signature:
                  $ref: "#/components/examples/bad-signature"
                banned:
                  $ref: "#/components/examples/banned"
                no-key:
                  $ref: "#/components/examples/no-key"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`bad-signature`: Invalid signature. `banned`: Name banned.\
            \ `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security: []
      summary: Sign in with a registered key
      tags:
      - sessions
  /api/v1/sessions/current:
    delete:
      description: Revokes the token of this request and marks the peer offline. The
        name stays registered. Can be repeated with the revoked token.
      operationId: signOut
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Sign out
      tags:
      - sessions
  /api/v1/sessions/current/quotas:
    get:
      description: "Covers offers, holdings, artifacts and versions."
      operationId: getQuotas
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Quotas"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Read how much of your quotas you use
      tags:
      - sessions
  /api/v1/sessions/current/writer-key:
    put:
      description: "Until it signs out, the caller is a writer of every artifact whose\
        \ list of writers has this key. docs/internals/artifacts.md specifies the\
        \ signature."
      operationId: proveWriterKey
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: Template (replace the signature)
                value:
                  key: 11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo
                  signature: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            schema:
              $ref: "#/components/schemas/WriterKeyRequest"
        required: true
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                bad-signature:
                  $ref: "#/components/examples/bad-signature"
                no-key:
                  $ref: "#/components/examples/no-key"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `bad-signature`: Invalid signature.\
            \ `no-key`: Key required."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Prove a writer key
      tags:
      - artifacts
  /api/v1/standing-invitation:
    post:
      description: Revokes the standing invitation and creates another. Members stay.
      operationId: replaceStandingInvitation
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IssuedInvitation"
          description: Created
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Replace the tracker's own join link
      tags:
      - operator
  /api/v1/subscriber-reports:
    post:
      description: "Each item replaces your last report about its tag. Items about\
        \ tags that do not exist, or that you do not subscribe to, are ignored. Send\
        \ one request at a time."
      operationId: reportStates
      requestBody:
        content:
          application/json:
            examples:
              live:
                summary: Version 2 is live
                value:
                  items:
                  - attempt: 0
                    counter: 2
                    liveVersion: 2
                    name: hello
                    owner: ann
                    state: live
                    tag: latest
            schema:
              $ref: "#/components/schemas/ReportsRequest"
        required: true
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Report your state in rollouts
      tags:
      - rollouts
  /api/v1/subscriptions:
    get:
      description: "By peer. A short page need not be the last: follow 'next' until\
        \ it is null."
      operationId: listSubscriptions
      parameters:
      - description: The subscriber.
        in: query
        name: peer
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - in: query
        name: owner
        required: false
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - description: An artifact's name. Subscriptions to all of an owner's artifacts
          match too.
        in: query
        name: name
        required: false
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - description: "A group of the subscriber, in lower case. With owner and name,\
          \ only readers match."
        in: query
        name: group
        required: false
        schema:
          type: string
      - description: The 'next' of the previous page.
        in: query
        name: after
        required: false
        schema:
          type: string
          maxLength: 2048
          pattern: "^[A-Za-z0-9_-]+$"
      - in: query
        name: limit
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageSubscription"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      security:
      - token: []
      - {}
      summary: List subscriptions
      tags:
      - rollouts
    put:
      description: Replaces the whole set. Neither the owner nor the artifact needs
        to exist yet.
      operationId: replaceSubscriptions
      requestBody:
        content:
          application/json:
            examples:
              all:
                summary: All of ann's artifacts
                value:
                  items:
                  - owner: ann
                    tag: latest
              one:
                summary: "One artifact, and an archive of all"
                value:
                  archives:
                  - owner: ann
                  items:
                  - name: hello
                    owner: ann
                    tag: latest
            schema:
              $ref: "#/components/schemas/SubscriptionsRequest"
        required: true
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Replace your subscriptions
      tags:
      - rollouts
  /api/v1/succession-reviews:
    post:
      description: "Needs an invitation that replaces a key, and does not use it up.\
        \ Its secret also serves as a token for reading that owner's artifacts, rollouts\
        \ and successions."
      operationId: reviewSuccession
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: Template (replace the secret)
                value:
                  joinSecret: SECRET
            schema:
              $ref: "#/components/schemas/ReviewRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SuccessionReview"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter."
        "403":
          content:
            application/problem+json:
              examples:
                invitation-expired:
                  $ref: "#/components/examples/invitation-expired"
                invitation-revoked:
                  $ref: "#/components/examples/invitation-revoked"
                invitation-used-up:
                  $ref: "#/components/examples/invitation-used-up"
                join-secret-wrong:
                  $ref: "#/components/examples/join-secret-wrong"
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed. `join-secret-wrong`: Wrong join\
            \ secret. `invitation-expired`: Invitation expired. `invitation-used-up`:\
            \ Invitation used up. `invitation-revoked`: Invitation revoked."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: Store unavailable."
      security: []
      summary: List what a new key would take over
      tags:
      - artifacts
  /api/v1/syncs/{owner}/{name}/{tag}:
    delete:
      description: Succeeds if there is none.
      operationId: leaveSync
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Remove your report about a synced folder
      tags:
      - rollouts
    get:
      description: "By name, in one page."
      operationId: listSyncMembers
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageSyncMember"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-parameter`: Unknown parameter. `name-invalid`: Invalid\
            \ name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`artifact-not-found`: Artifact not found. `tag-not-found`:\
            \ Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: List the machines that sync a tag
      tags:
      - rollouts
    put:
      description: Replaces your last report about the tag. Repeat it every minute.
      operationId: reportSync
      parameters:
      - example: ann
        in: path
        name: owner
        required: true
        schema:
          type: string
          description: A peer name (case-insensitive).
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      - example: hello
        in: path
        name: name
        required: true
        schema:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
      - example: latest
        in: path
        name: tag
        required: true
        schema:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      requestBody:
        content:
          application/json:
            examples:
              paused:
                summary: Paused before the first version
                value:
                  hasAll: false
                  keepsAll: false
                  state: paused
                  version: 0
            schema:
              $ref: "#/components/schemas/SyncMemberReport"
        required: true
      responses:
        "204":
          description: No Content
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                name-invalid:
                  $ref: "#/components/examples/name-invalid"
                unknown-field:
                  $ref: "#/components/examples/unknown-field"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
                validation-failed:
                  $ref: "#/components/examples/validation-failed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`validation-failed`: Invalid value. `malformed-request`: Malformed\
            \ request. `unknown-field`: Unknown field. `unknown-parameter`: Unknown\
            \ parameter. `name-invalid`: Invalid name."
        "401":
          content:
            application/problem+json:
              examples:
                not-signed-in:
                  $ref: "#/components/examples/not-signed-in"
                token-expired:
                  $ref: "#/components/examples/token-expired"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-signed-in`: Not signed in. `token-expired`: Token expired."
        "403":
          content:
            application/problem+json:
              examples:
                not-allowed:
                  $ref: "#/components/examples/not-allowed"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-allowed`: Not allowed."
        "404":
          content:
            application/problem+json:
              examples:
                artifact-not-found:
                  $ref: "#/components/examples/artifact-not-found"
                tag-not-found:
                  $ref: "#/components/examples/tag-not-found"
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: Peer not found. `artifact-not-found`: Artifact\
            \ not found. `tag-not-found`: Tag not found."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: Request timeout."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: Unsupported media type."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                agent-too-old:
                  $ref: "#/components/examples/agent-too-old"
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`agent-too-old`: Agent too old. `store-unavailable`: Store\
            \ unavailable."
      summary: Report the state of your synced folder
      tags:
      - rollouts
  /api/v1/tracker:
    get:
      description: Never requires a token.
      operationId: getTracker
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Tracker"
          description: OK
        "400":
          content:
            application/problem+json:
              examples:
                malformed-request:
                  $ref: "#/components/examples/malformed-request"
                unknown-parameter:
                  $ref: "#/components/examples/unknown-parameter"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`malformed-request`: Malformed request. `unknown-parameter`:\
            \ Unknown parameter."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: Not acceptable."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: Request too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: Host name not allowed."
        "429":
          content:
            application/problem+json:
              examples:
                too-many:
                  $ref: "#/components/examples/too-many"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-many`: Too many requests."
        "431":
          content:
            application/problem+json:
              examples:
                headers-too-large:
                  $ref: "#/components/examples/headers-too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`headers-too-large`: Request headers too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: Internal error."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: Store unavailable."
      security: []
      summary: Get information about the tracker
      tags:
      - tracker
components:
  examples:
    agent-too-old:
      summary: Agent too old
      value:
        code: agent-too-old
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 503
        title: Agent too old
        type: urn:fileswarm:problem:agent-too-old
    already-blocked:
      summary: Name already blocked
      value:
        code: already-blocked
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: Name already blocked
        type: urn:fileswarm:problem:already-blocked
    artifact-not-found:
      summary: Artifact not found
      value:
        code: artifact-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Artifact not found
        type: urn:fileswarm:problem:artifact-not-found
    bad-content-id:
      summary: Invalid content id
      value:
        code: bad-content-id
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Invalid content id
        type: urn:fileswarm:problem:bad-content-id
    bad-signature:
      summary: Invalid signature
      value:
        code: bad-signature
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Invalid signature
        type: urn:fileswarm:problem:bad-signature
    banned:
      summary: Name banned
      value:
        code: banned
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Name banned
        type: urn:fileswarm:problem:banned
    blocked:
      summary: Blocked by the recipient
      value:
        code: blocked
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Blocked by the recipient
        type: urn:fileswarm:problem:blocked
    challenge-expired:
      summary: Nonce expired
      value:
        code: challenge-expired
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Nonce expired
        type: urn:fileswarm:problem:challenge-expired
    challenge-invalid:
      summary: Invalid nonce
      value:
        code: challenge-invalid
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Invalid nonce
        type: urn:fileswarm:problem:challenge-invalid
    challenge-used:
      summary: Nonce already used
      value:
        code: challenge-used
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Nonce already used
        type: urn:fileswarm:problem:challenge-used
    content-not-found:
      summary: Content not found
      value:
        code: content-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Content not found
        type: urn:fileswarm:problem:content-not-found
    empty-message:
      summary: Empty message
      value:
        code: empty-message
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Empty message
        type: urn:fileswarm:problem:empty-message
    folder-not-found:
      summary: Folder not found
      value:
        code: folder-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Folder not found
        type: urn:fileswarm:problem:folder-not-found
    headers-too-large:
      summary: Request headers too large
      value:
        code: headers-too-large
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 431
        title: Request headers too large
        type: urn:fileswarm:problem:headers-too-large
    host-not-verified:
      summary: Address not verified
      value:
        code: host-not-verified
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 422
        title: Address not verified
        type: urn:fileswarm:problem:host-not-verified
    inbox-full:
      summary: Inbox full
      value:
        code: inbox-full
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: Inbox full
        type: urn:fileswarm:problem:inbox-full
    internal:
      summary: Internal error
      value:
        code: internal
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 500
        title: Internal error
        type: urn:fileswarm:problem:internal
    invitation-expired:
      summary: Invitation expired
      value:
        code: invitation-expired
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Invitation expired
        type: urn:fileswarm:problem:invitation-expired
    invitation-not-found:
      summary: Invitation not found
      value:
        code: invitation-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Invitation not found
        type: urn:fileswarm:problem:invitation-not-found
    invitation-revoked:
      summary: Invitation revoked
      value:
        code: invitation-revoked
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Invitation revoked
        type: urn:fileswarm:problem:invitation-revoked
    invitation-used-up:
      summary: Invitation used up
      value:
        code: invitation-used-up
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Invitation used up
        type: urn:fileswarm:problem:invitation-used-up
    join-secret-required:
      summary: Join secret required
      value:
        code: join-secret-required
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Join secret required
        type: urn:fileswarm:problem:join-secret-required
    join-secret-wrong:
      summary: Wrong join secret
      value:
        code: join-secret-wrong
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Wrong join secret
        type: urn:fileswarm:problem:join-secret-wrong
    listing-not-found:
      summary: The version has no listing
      value:
        code: listing-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: The version has no listing
        type: urn:fileswarm:problem:listing-not-found
    malformed-request:
      summary: Malformed request
      value:
        code: malformed-request
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Malformed request
        type: urn:fileswarm:problem:malformed-request
    message-id-used:
      summary: Message id already used
      value:
        code: message-id-used
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: Message id already used
        type: urn:fileswarm:problem:message-id-used
    message-too-long:
      summary: Message too long
      value:
        code: message-too-long
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Message too long
        type: urn:fileswarm:problem:message-too-long
    name-invalid:
      summary: Invalid name
      value:
        code: name-invalid
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Invalid name
        type: urn:fileswarm:problem:name-invalid
    name-not-reusable:
      summary: Name cannot be taken over
      value:
        code: name-not-reusable
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: Name cannot be taken over
        type: urn:fileswarm:problem:name-not-reusable
    name-taken:
      summary: Name already taken
      value:
        code: name-taken
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: Name already taken
        type: urn:fileswarm:problem:name-taken
    no-key:
      summary: Key required
      value:
        code: no-key
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Key required
        type: urn:fileswarm:problem:no-key
    no-such-chunk:
      summary: Chunk not found
      value:
        code: no-such-chunk
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Chunk not found
        type: urn:fileswarm:problem:no-such-chunk
    not-acceptable:
      summary: Not acceptable
      value:
        code: not-acceptable
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 406
        title: Not acceptable
        type: urn:fileswarm:problem:not-acceptable
    not-allowed:
      summary: Not allowed
      value:
        code: not-allowed
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Not allowed
        type: urn:fileswarm:problem:not-allowed
    not-blocked:
      summary: Name not blocked
      value:
        code: not-blocked
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Name not blocked
        type: urn:fileswarm:problem:not-blocked
    not-signed-in:
      summary: Not signed in
      value:
        code: not-signed-in
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 401
        title: Not signed in
        type: urn:fileswarm:problem:not-signed-in
    offer-not-found:
      summary: Offer not found
      value:
        code: offer-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Offer not found
        type: urn:fileswarm:problem:offer-not-found
    peer-offline:
      summary: Peer offline
      value:
        code: peer-offline
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: Peer offline
        type: urn:fileswarm:problem:peer-offline
    readers-not-found:
      summary: The artifact has no list of readers
      value:
        code: readers-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: The artifact has no list of readers
        type: urn:fileswarm:problem:readers-not-found
    rollout-not-paused:
      summary: The rollout is not paused
      value:
        code: rollout-not-paused
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: The rollout is not paused
        type: urn:fileswarm:problem:rollout-not-paused
    still-admitted:
      summary: The member would still read the artifact
      value:
        code: still-admitted
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: The member would still read the artifact
        type: urn:fileswarm:problem:still-admitted
    store-unavailable:
      summary: Store unavailable
      value:
        code: store-unavailable
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 503
        title: Store unavailable
        type: urn:fileswarm:problem:store-unavailable
    succession-required:
      summary: The invitation replaces a key
      value:
        code: succession-required
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: The invitation replaces a key
        type: urn:fileswarm:problem:succession-required
    tag-has-chain:
      summary: A chain of changes does not allow this
      value:
        code: tag-has-chain
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: A chain of changes does not allow this
        type: urn:fileswarm:problem:tag-has-chain
    tag-not-found:
      summary: Tag not found
      value:
        code: tag-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Tag not found
        type: urn:fileswarm:problem:tag-not-found
    token-expired:
      summary: Token expired
      value:
        code: token-expired
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 401
        title: Token expired
        type: urn:fileswarm:problem:token-expired
    too-large:
      summary: Request too large
      value:
        code: too-large
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 413
        title: Request too large
        type: urn:fileswarm:problem:too-large
    too-many:
      summary: Too many requests
      value:
        code: too-many
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 429
        title: Too many requests
        type: urn:fileswarm:problem:too-many
    too-slow:
      summary: Request timeout
      value:
        code: too-slow
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 408
        title: Request timeout
        type: urn:fileswarm:problem:too-slow
    unknown-field:
      summary: Unknown field
      value:
        code: unknown-field
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Unknown field
        type: urn:fileswarm:problem:unknown-field
    unknown-parameter:
      summary: Unknown parameter
      value:
        code: unknown-parameter
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Unknown parameter
        type: urn:fileswarm:problem:unknown-parameter
    unknown-peer:
      summary: Peer not found
      value:
        code: unknown-peer
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Peer not found
        type: urn:fileswarm:problem:unknown-peer
    unsupported-media-type:
      summary: Unsupported media type
      value:
        code: unsupported-media-type
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 415
        title: Unsupported media type
        type: urn:fileswarm:problem:unsupported-media-type
    validation-failed:
      summary: Invalid value
      value:
        code: validation-failed
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: Invalid value
        type: urn:fileswarm:problem:validation-failed
    version-conflict:
      summary: Version number or tag counter already used
      value:
        code: version-conflict
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: Version number or tag counter already used
        type: urn:fileswarm:problem:version-conflict
    version-not-found:
      summary: Version not found
      value:
        code: version-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Version not found
        type: urn:fileswarm:problem:version-not-found
    version-tagged:
      summary: A tag points to the version
      value:
        code: version-tagged
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: A tag points to the version
        type: urn:fileswarm:problem:version-tagged
    writer-not-found:
      summary: Writer not found
      value:
        code: writer-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Writer not found
        type: urn:fileswarm:problem:writer-not-found
    writers-not-found:
      summary: The artifact has no list of writers
      value:
        code: writers-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: The artifact has no list of writers
        type: urn:fileswarm:problem:writers-not-found
    wrong-host:
      summary: Host name not allowed
      value:
        code: wrong-host
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 421
        title: Host name not allowed
        type: urn:fileswarm:problem:wrong-host
    yourself:
      summary: Cannot target yourself
      value:
        code: yourself
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 422
        title: Cannot target yourself
        type: urn:fileswarm:problem:yourself
  schemas:
    AcknowledgementRequest:
      type: object
      additionalProperties: false
      properties:
        ids:
          type: array
          description: Ids of the messages to delete from the inbox. Unknown ids are
            ignored.
          items:
            type: string
            maxLength: 64
            minLength: 0
          maxItems: 1000
          minItems: 1
      required:
      - ids
    AddressRequest:
      type: object
      additionalProperties: false
      properties:
        host:
          type:
          - string
          - "null"
          description: A host name or IP address to advertise until the next sign-in.
            The tracker verifies it by connecting to the TCP port and checking the
            key. Empty to clear; omit to keep.
          maxLength: 253
          minLength: 0
        tcpPort:
          type:
          - integer
          - "null"
          format: int32
          description: "1024 to 65535, or 0 for none. Omit to keep the current port."
          maximum: 65535
          minimum: 0
          not:
            type: integer
            maximum: 1023
            minimum: 1
        udpPort:
          type:
          - integer
          - "null"
          format: int32
          description: "1024 to 65535, or 0 for none. Omit to keep the current port."
          maximum: 65535
          minimum: 0
          not:
            type: integer
            maximum: 1023
            minimum: 1
    Announcement:
      type: object
      additionalProperties: false
      description: "Set exactly one of `map`, `complete` and `gone`."
      oneOf:
      - additionalProperties: true
        properties:
          map:
            type: string
        required:
        - map
      - additionalProperties: true
        properties:
          complete:
            const: true
        required:
        - complete
      - additionalProperties: true
        properties:
          gone:
            const: true
        required:
        - gone
      properties:
        complete:
          type:
          - boolean
          - "null"
          description: True if the peer holds all chunks.
          example: true
        content:
          type: string
          example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
          pattern: "^([0-9a-f]{64}-[1-9][0-9]{0,15}(-[cn][1-9][0-9]{0,15})?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0)$"
        gone:
          type:
          - boolean
          - "null"
          description: True if the peer no longer holds any chunk.
        map:
          type:
          - string
          - "null"
          description: "Bitmap of the chunks held, in base64url. Chunk i is bit 7\
            \ - i % 8 of byte i / 8. Its length must match the chunk count, and spare\
            \ bits must be 0."
          pattern: "^[A-Za-z0-9_-]*={0,2}$"
      required:
      - content
    AnnouncementRequest:
      type: object
      additionalProperties: false
      properties:
        announcements:
          type: array
          items:
            $ref: "#/components/schemas/Announcement"
          maxItems: 1000
          minItems: 0
        epoch:
          type: integer
          format: int64
          description: Must increase each time the peer starts. The start time is
            a good choice.
          example: 1790000000000
          minimum: 0
        full:
          type:
          - boolean
          - "null"
          description: "If true, the tracker discards all announcements from earlier\
            \ epochs."
        sequence:
          type: integer
          format: int64
          description: Must increase with each request within an epoch.
          example: 1
          minimum: 0
      required:
      - announcements
      - epoch
      - sequence
    Archive:
      type: object
      description: "A peer that keeps copies of an artifact's versions, and uses none."
      properties:
        online:
          type: boolean
        peer:
          type: string
          example: vault
        recovering:
          type: boolean
          description: "Whether it is offline, but may be reconnecting after an outage\
            \ of the tracker."
        tag:
          type: string
          description: The tag that it follows; absent for all.
        versions:
          type: array
          description: From its last report.
          items:
            $ref: "#/components/schemas/ArchivedVersion"
      required:
      - online
      - peer
      - recovering
      - versions
    ArchiveReport:
      type: object
      additionalProperties: false
      properties:
        versions:
          type: array
          items:
            $ref: "#/components/schemas/ArchivedVersion"
          maxItems: 1000
          minItems: 0
      required:
      - versions
    ArchiveRequest:
      type: object
      additionalProperties: false
      properties:
        name:
          type:
          - string
          - "null"
          description: Leave it out for all of the owner's artifacts.
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
        owner:
          type: string
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
        tag:
          type:
          - string
          - "null"
          description: Leave it out for all tags.
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^(\\*|[A-Za-z0-9][A-Za-z0-9._-]{0,63})$"
      required:
      - owner
    ArchivedVersion:
      type: object
      properties:
        attempt:
          type: integer
          format: int32
          description: The attempt of the version's rollout in which it failed.
          maximum: 2147483647
          minimum: 0
        number:
          type: integer
          format: int64
          maximum: 9007199254740991
          minimum: 1
        reason:
          type: string
          description: Why it waits or has failed. Untrusted text.
          maxLength: 300
        state:
          type: string
          pattern: ^(waiting|downloading|archived|failed)$
      required:
      - number
      - state
    Artifact:
      type: object
      description: Has either latest or newest.
      properties:
        latest:
          $ref: "#/components/schemas/Tag"
        name:
          type: string
          example: model
        newest:
          $ref: "#/components/schemas/Version"
          description: "The newest version, if the artifact has no tag 'latest'."
        online:
          type: boolean
          description: Whether the owner is online.
        owner:
          type: string
          example: ann
        private:
          type: boolean
          description: True if only its readers can see it; otherwise absent.
      required:
      - name
      - online
      - owner
    Assignment:
      type: object
      description: Download and stage the version at once; switch to it once maySwitch
        is true.
      properties:
        attempt:
          type: integer
          format: int32
          description: The number of retries.
        maySwitch:
          type: boolean
          description: Whether it is the subscriber's turn.
        move:
          $ref: "#/components/schemas/Tag"
        phase:
          type: string
          enum:
          - staging
          - canary
          - paused
          - rolling
          - released
          - halted
      required:
      - attempt
      - maySwitch
      - move
      - phase
    Attachment:
      type: object
      properties:
        hasFailed:
          type: boolean
          description: Whether its hook failed in the last switch.
        hasHook:
          type: boolean
        name:
          type: string
          description: Untrusted text. Control characters are replaced by U+FFFD.
          example: server-0
          maxLength: 100
        version:
          type: integer
          format: int64
          description: The version that it uses.
          maximum: 9007199254740991
          minimum: 0
      required:
      - hasFailed
      - hasHook
      - name
    Attachments:
      type: object
      description: 'The programs that are attached to a subscriber''s folder. '
      properties:
        count:
          type: integer
          format: int32
          description: "How many there are, listed or not."
          maximum: 2147483647
          minimum: 0
        hasHook:
          type: boolean
          description: "Whether a switch would run a hook, attached or the subscriber's\
            \ own."
        items:
          type: array
          description: Those whose hook has failed come first.
          items:
            $ref: "#/components/schemas/Attachment"
          maxItems: 10
          minItems: 0
        judged:
          type: boolean
          description: Whether a hook has accepted `liveVersion`.
        withdrawn:
          type: boolean
          description: Whether it gives up its turn as a canary. It then does not
            switch until that turn has ended.
      required:
      - count
      - hasHook
      - items
      - judged
      - withdrawn
    AuditEntry:
      type: object
      properties:
        action:
          type: string
          example: ban
        actor:
          type: string
          description: "A name, `(operator)` or `(tracker)`."
        address:
          type: string
          description: The IP address that the request came from.
        detail:
          type: string
        id:
          type: string
          description: Sorts by time.
        subject:
          type: string
          description: "The member, invitation, artifact, version or tag."
        time:
          type: string
          format: date-time
      required:
      - action
      - actor
      - id
      - subject
      - time
    Ban:
      type: object
      properties:
        bannedAt:
          type: string
          format: date-time
        key:
          type: string
          description: The key that is banned with the name; absent if it had none.
        member:
          type: string
          description: "A removed member. Only its credential for the key is refused,\
            \ until it joins again."
        name:
          type: string
          description: "The banned name, in lower case."
          example: mallory
        retired:
          type: boolean
          description: "True for a key that was replaced, or whose member was removed.\
            \ Its name is a placeholder, and the ban cannot be lifted."
      required:
      - bannedAt
      - name
    Block:
      type: object
      properties:
        name:
          type: string
          description: The blocked peer.
          example: ann
        since:
          type: string
          format: date-time
      required:
      - name
      - since
    Broadcast:
      type: object
      properties:
        id:
          type: string
          description: "The sender's id, or one that the tracker generated."
        inboxesFull:
          type: integer
          format: int32
          description: Number of online peers skipped because their inbox is full.
        recipients:
          type: integer
          format: int32
          description: Number of inboxes that received the message.
        sentAt:
          type: string
          format: date-time
        withheld:
          type: integer
          format: int32
          description: Number of online peers skipped because they have blocked the
            sender.
      required:
      - id
      - inboxesFull
      - recipients
      - sentAt
      - withheld
    BroadcastRequest:
      type: object
      additionalProperties: false
      properties:
        id:
          type:
          - string
          - "null"
          description: An idempotency key chosen by the sender. Repeating it within
            24 hours returns 200 and sends nothing.
          pattern: "^[A-Za-z0-9._-]{1,64}$"
        text:
          type: string
          description: "1 to 4,096 characters (code points), at least one of them\
            \ visible."
          maxLength: 4096
          not:
            type: string
            pattern: "^[\\p{Z}\\p{Cc}\\p{Cf}]*$"
          pattern: "^[^\\x00]+$"
      required:
      - text
    Challenge:
      type: object
      properties:
        expiresAt:
          type: string
          format: date-time
        features:
          type: array
          description: "Names of parts of the API. Every tracker has all of them,\
            \ and the list is constant."
          items:
            type: string
        nonce:
          type: string
          description: A single-use value to sign.
        trackerId:
          type: string
      required:
      - expiresAt
      - nonce
      - trackerId
    ChallengeRequest:
      type: object
      additionalProperties: false
      properties:
        name:
          type: string
          example: ann
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
        purpose:
          type: string
          enum:
          - register
          - sign-in
      required:
      - name
      - purpose
    ChangeView:
      type: object
      properties:
        change:
          type: string
          description: In base64url. docs/internals/change-format.md specifies it.
        number:
          type: integer
          format: int64
          example: 2
      required:
      - change
      - number
    Connectivity:
      type: object
      properties:
        reachable:
          type: boolean
          description: Whether your key answered; absent without a probe.
    ConnectivityRequest:
      type: object
      additionalProperties: false
      properties:
        localHosts:
          type: array
          description: Your IP addresses behind NAT. Anything but a private address
            is ignored.
          items:
            type: string
            maxLength: 100
            minLength: 0
          maxItems: 4
          minItems: 0
        localPort:
          type:
          - integer
          - "null"
          format: int32
          description: "The TCP port at those addresses (default: your listed port)."
          maximum: 65535
          minimum: 0
          not:
            type: integer
            maximum: 1023
            minimum: 1
        probe:
          type:
          - boolean
          - "null"
          description: Whether the tracker tries to connect to your listed addresses.
      required:
      - localHosts
    Content:
      type: object
      properties:
        chunkSize:
          type: integer
          format: int64
          description: Size of the largest chunk in bytes.
          example: 9
        chunks:
          type: integer
          format: int32
          example: 1
        completeHolders:
          type: integer
          format: int32
          description: Number of online peers that hold all chunks.
        content:
          type: string
          example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        holders:
          type: integer
          format: int32
          description: Number of online peers that hold at least one chunk.
        names:
          type: array
          description: "Up to 20 file names under which it is offered, oldest offer\
            \ first."
          items:
            type: string
        offers:
          type: integer
          format: int64
          description: "Number of offers, including those of offline owners."
        size:
          type: integer
          format: int64
          description: Size in bytes.
          example: 9
      required:
      - chunkSize
      - chunks
      - completeHolders
      - content
      - holders
      - names
      - offers
      - size
    ExtraAddressesRequest:
      type: object
      additionalProperties: false
      properties:
        addresses:
          type: array
          description: IPv4 or IPv6 addresses of the caller's machine; empty to clear.
          items:
            type: string
            example: 192.0.2.7
            pattern: "^[0-9A-Fa-f:.]{2,45}$"
          maxItems: 8
          minItems: 0
      required:
      - addresses
    Fetcher:
      type: object
      properties:
        addresses:
          type: array
          items:
            $ref: "#/components/schemas/PeerAddress"
        key:
          type: string
          description: "The raw Ed25519 public key, in base64url."
        name:
          type: string
          example: ann
      required:
      - addresses
      - key
      - name
    Fetchers:
      type: object
      properties:
        fetchers:
          type: array
          items:
            $ref: "#/components/schemas/Fetcher"
      required:
      - fetchers
    FieldProblem:
      type: object
      properties:
        field:
          type: string
        message:
          type: string
    FolderEntry:
      type: object
      properties:
        files:
          type: integer
          format: int32
          description: "The files in a folder, at any depth; 1 for a file."
        folder:
          type: boolean
        name:
          type: string
        size:
          type: integer
          format: int64
          description: The bytes of those files.
        url:
          type: string
          description: "Where the gateway serves it. Absent without a gateway, and\
            \ for a private artifact."
      required:
      - files
      - folder
      - name
      - size
    FoundPath:
      type: object
      properties:
        name:
          type: string
          description: The artifact's name.
        online:
          type: boolean
          description: Whether the owner is online.
        owner:
          type: string
        path:
          type: string
        size:
          type: integer
          format: int64
        url:
          type: string
          description: "Where the gateway serves it. Absent without a gateway, and\
            \ for a private artifact."
        version:
          type: integer
          format: int64
      required:
      - name
      - online
      - owner
      - path
      - size
      - version
    FoundPaths:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/FoundPath"
        next:
          type:
          - string
          - "null"
          description: The cursor of the next page; null on the last one.
        unsearched:
          type: integer
          format: int32
          description: "How many of the artifacts that you can see have no listing,\
            \ or are not indexed yet."
      required:
      - items
      - next
      - unsearched
    Grant:
      type: object
      properties:
        grant:
          type: string
          description: As docs/internals/wire-protocol.md specifies it.
      required:
      - grant
    Health:
      type: object
      description: 'Whether a subscriber''s server answers. Absent without a check
        or a server. '
      properties:
        reason:
          type: string
          description: Why it is unhealthy. Untrusted text. Control characters other
            than line feed and tab are replaced by U+FFFD.
          maxLength: 2000
        status:
          type: string
          example: healthy
          pattern: ^(starting|healthy|unhealthy)$
        version:
          type: integer
          format: int64
          description: The version that the server was given.
          maximum: 9007199254740991
          minimum: 0
      required:
      - status
      - version
    HeartbeatAnswer:
      type: object
      properties:
        addresses:
          type: array
          description: The addresses at which the peer is listed. A sign-in from another
            process replaces them.
          items:
            $ref: "#/components/schemas/PeerAddress"
        agentVersion:
          type: string
          description: The version on the peer's record; empty if there is none. Sign
            in again to replace it.
        bansVersion:
          type: integer
          format: int64
          description: Changes when a ban is added or lifted. Reload the bans when
            it does.
        credential:
          type: string
          description: "A new credential, present once the last one is past half its\
            \ lifetime."
        credentialExpiresAt:
          type: string
          format: date-time
        epoch:
          type: integer
          format: int64
          description: Epoch of the latest stored announcement; 0 before the first.
        leaseUntil:
          type: string
          format: date-time
          description: When the lease expires.
        readersVersion:
          type: integer
          format: int64
          description: Changes with the readers of any artifact. Renew your grants
            when it does.
        sequence:
          type: integer
          format: int64
          description: Sequence number of the latest stored announcement. Resend any
            later ones.
        site:
          type: string
          description: "Your site, from your status report or else your invitation."
        tableVersion:
          type: integer
          format: int64
          description: Increases when presence or offers change.
        waitingMessages:
          type: integer
          format: int64
          description: Number of messages in the inbox.
      required:
      - bansVersion
      - epoch
      - leaseUntil
      - sequence
      - tableVersion
      - waitingMessages
    HeartbeatRequest:
      type:
      - object
      - "null"
      additionalProperties: false
      properties:
        epoch:
          type:
          - integer
          - "null"
          format: int64
          description: From the latest announcement sent. Informational only.
        sequence:
          type:
          - integer
          - "null"
          format: int64
          description: From the latest announcement sent. Informational only.
    Holder:
      type: object
      properties:
        addresses:
          type: array
          description: Omitted unless you are signed in.
          items:
            $ref: "#/components/schemas/PeerAddress"
        complete:
          type: boolean
        held:
          type: integer
          format: int32
          description: Number of chunks held.
        key:
          type: string
          description: "The raw Ed25519 public key, in base64url."
        map:
          type: string
          description: "Bitmap of the chunks held, in base64url. Chunk i is bit 7\
            \ - i % 8 of byte i / 8. Omitted unless you are signed in."
        name:
          type: string
          example: ann
      required:
      - complete
      - held
      - key
      - name
    Holders:
      type: object
      properties:
        agentless:
          type: boolean
          description: True if no holder is listed and the content's offers are all
            `agentless`; otherwise absent.
        available:
          type: boolean
          description: Whether every requested chunk has an online holder.
        chunks:
          type: integer
          format: int32
          description: Number of chunks in the content.
        content:
          type: string
        holders:
          type: array
          description: Sorted by name.
          items:
            $ref: "#/components/schemas/Holder"
        site:
          type: string
          description: "Your site, if you have one. `joinNeighbors` lists the holders\
            \ in it."
      required:
      - available
      - chunks
      - content
      - holders
    Inbox:
      type: object
      properties:
        waiting:
          type: integer
          format: int64
          description: Number of messages left in the inbox.
      required:
      - waiting
    Introduction:
      type: object
      properties:
        credential:
          type: string
          description: "Binds the other peer's name to its key, signed by the cluster.\
            \ Payload and signature in base64url, separated by a dot."
        credentialExpiresAt:
          type: string
          format: date-time
        peer:
          $ref: "#/components/schemas/Peer"
          description: "The other peer, with its key and addresses."
      required:
      - credential
      - credentialExpiresAt
      - peer
    IntroductionRequest:
      type: object
      additionalProperties: false
      properties:
        to:
          type: string
          description: The peer to connect to.
          example: ann
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      required:
      - to
    Invitation:
      type: object
      properties:
        createdAt:
          type: string
          format: date-time
        ephemeral:
          type: boolean
        expiresAt:
          type: string
          format: date-time
        file:
          type: string
          description: The name of the tracker's `--invitation-file` that it belongs
            to.
        groups:
          type: array
          items:
            type: string
        id:
          type: string
        note:
          type: string
        replaces:
          type: string
          description: The member whose key it replaces.
        reusableNames:
          type: boolean
        revokedAt:
          type: string
          format: date-time
        site:
          type: string
        standing:
          type: boolean
          description: "Whether it is, or was, the tracker's own join link."
        state:
          type: string
          enum:
          - usable
          - revoked
          - used-up
          - expired
        used:
          type: integer
          format: int64
        uses:
          type: integer
          format: int32
          description: Absent if unlimited.
      required:
      - createdAt
      - ephemeral
      - groups
      - id
      - reusableNames
      - standing
      - state
      - used
    InvitationRequest:
      type: object
      additionalProperties: false
      properties:
        ephemeral:
          type:
          - boolean
          - "null"
          description: "Its members vanish when they stop, and cannot own artifacts."
        expiresInSeconds:
          type:
          - integer
          - "null"
          format: int64
          description: "0 for never. Default: one day."
          maximum: 3153600000
          minimum: 0
        groups:
          type:
          - array
          - "null"
          items:
            type: string
            pattern: "^[a-z0-9][a-z0-9._-]{0,31}$"
          maxItems: 32
          minItems: 0
        note:
          type:
          - string
          - "null"
          description: What the invitation is for.
          maxLength: 200
          minLength: 0
          pattern: "^[^\\x00-\\x1f\\x7f]*$"
        replaces:
          type:
          - string
          - "null"
          description: The member whose key the invitation replaces.
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
        reusableNames:
          type:
          - boolean
          - "null"
          description: A machine may take over the name of an offline member of this
            invitation.
        site:
          type:
          - string
          - "null"
          pattern: "^[a-z0-9][a-z0-9._-]{0,31}$"
        uses:
          type:
          - integer
          - "null"
          format: int32
          description: "How many machines may join; 0 for any number. Default: 1."
          maximum: 1000000
          minimum: 0
    IssuedInvitation:
      type: object
      properties:
        installLine:
          type: string
          description: "A shell command that installs the agent and joins, if the\
            \ tracker serves one."
        invitation:
          $ref: "#/components/schemas/Invitation"
        link:
          type: string
          description: The join link. Absent if the tracker does not know its public
            address.
        secret:
          type: string
          description: The `joinSecret` for registering. No other response has it.
      required:
      - invitation
      - secret
    LastReport:
      type: object
      properties:
        health:
          $ref: "#/components/schemas/Health"
        liveVersion:
          type: integer
          format: int64
        reason:
          type: string
          description: "Why it waits or has failed. Untrusted text, which may have\
            \ line feeds."
        state:
          type: string
          example: live
        tag:
          type: string
          example: ann/model:latest
        updatedAt:
          type: string
          format: date-time
      required:
      - state
      - tag
      - updatedAt
    ListingRequest:
      type: object
      additionalProperties: false
      properties:
        copyOf:
          type:
          - string
          - "null"
          description: "Instead of `listing`: the tree id of a version with the same\
            \ paths, whose listing is searched until this one is sent."
        listing:
          type:
          - string
          - "null"
          description: "The packed listing, in base64url. Required without `copyOf`."
          pattern: "^[A-Za-z0-9_-]*={0,2}$"
        tree:
          type: string
          description: "The version's tree id, or `tree-` and the id of a checkpoint's\
            \ index."
          pattern: "^(tree-([0-9a-f]{64}-[1-9][0-9]{0,15}(-change)?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0))$"
      required:
      - tree
    Member:
      type: object
      properties:
        addresses:
          type: array
          items:
            $ref: "#/components/schemas/PeerAddress"
        agentVersion:
          type: string
          description: Absent if its last sign-in reported none.
        banned:
          type: boolean
        ephemeral:
          type: boolean
        freeDiskBytes:
          type: integer
          format: int64
        groups:
          type: array
          items:
            type: string
        invitation:
          type: string
          description: The id of the invitation that it joined by.
        joinedFrom:
          type: string
          description: The IP address that it joined from.
        key:
          type: string
        lastSeenAt:
          type: string
          format: date-time
        name:
          type: string
        online:
          type: boolean
        outdated:
          type: boolean
          description: "Whether the agent is older than this tracker, or the member\
            \ has a key and reported no version."
        reachability:
          type: string
          description: Whether the tracker could connect to it. Unknown while offline.
          pattern: ^(reachable|unreachable|not-listening|unknown)$
        registeredAt:
          type: string
          format: date-time
        site:
          type: string
        subscriptions:
          type: array
          items:
            type: string
      required:
      - addresses
      - banned
      - ephemeral
      - groups
      - lastSeenAt
      - name
      - online
      - outdated
      - reachability
      - registeredAt
      - subscriptions
    MemberDetails:
      type: object
      properties:
        invitation:
          $ref: "#/components/schemas/Invitation"
        member:
          $ref: "#/components/schemas/Member"
        owns:
          type: array
          items:
            type: string
        reports:
          type: array
          items:
            $ref: "#/components/schemas/LastReport"
        writes:
          type: array
          items:
            type: string
      required:
      - member
      - owns
      - reports
      - writes
    Message:
      type: object
      properties:
        broadcast:
          type: boolean
          description: Whether the message was a broadcast.
        from:
          type: string
          description: The authenticated sender.
          example: ben
        id:
          type: string
          description: "Unique within the inbox, and the same if the message is delivered\
            \ again."
        sentAt:
          type: string
          format: date-time
        text:
          type: string
      required:
      - broadcast
      - from
      - id
      - sentAt
      - text
    MessageRequest:
      type: object
      additionalProperties: false
      properties:
        id:
          type:
          - string
          - "null"
          description: An idempotency key chosen by the sender. Repeating it within
            24 hours returns 200 and sends nothing.
          pattern: "^[A-Za-z0-9._-]{1,64}$"
        text:
          type: string
          description: "1 to 4,096 characters (code points), at least one of them\
            \ visible."
          maxLength: 4096
          not:
            type: string
            pattern: "^[\\p{Z}\\p{Cc}\\p{Cf}]*$"
          pattern: "^[^\\x00]+$"
        to:
          type: string
          description: The recipient.
          example: ann
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      required:
      - text
      - to
    MirrorRecord:
      type: object
      properties:
        completeCopies:
          type: integer
          format: int32
          description: Online machines that hold the whole file; 0 for other kinds.
        discardedAt:
          type: integer
          format: int64
        key:
          type: string
        kind:
          type: string
        mirror:
          type: string
        name:
          type: string
        path:
          type: string
        repository:
          type: string
        signature:
          type: string
        time:
          type: integer
          format: int64
        value:
          type: string
      required:
      - completeCopies
      - discardedAt
      - key
      - kind
      - mirror
      - name
      - path
      - repository
      - signature
      - time
      - value
    MirrorRecordsRequest:
      type: object
      additionalProperties: false
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/NewMirrorRecord"
          maxItems: 100
          minItems: 1
      required:
      - items
    MissingListing:
      type: object
      properties:
        name:
          type: string
        owner:
          type: string
        tree:
          type: string
      required:
      - name
      - owner
      - tree
    Move:
      type: object
      description: "A signed move of a tag, and how its rollout ended."
      properties:
        attributes:
          type: object
          additionalProperties:
            type: string
          description: Optional signed fields.
        counter:
          type: integer
          format: int64
        failed:
          type: integer
          format: int32
          description: The subscribers on which it failed and did not become live
            later.
        live:
          type: integer
          format: int32
          description: "The most subscribers that ran the version, without the unhealthy\
            \ ones."
        outcome:
          type: string
          description: "`good` if it was released and, if it had subscribers, became\
            \ live on more of them than it failed on; else `failed` if it halted or\
            \ failed on any. An attachable subscriber on which no hook judged the\
            \ version outvotes no failure. A move is also `failed` if most of its\
            \ machines are `unhealthy`."
          enum:
          - good
          - failed
          - unfinished
        phase:
          type: string
          description: The last phase of its rollout.
          enum:
          - staging
          - canary
          - paused
          - rolling
          - released
          - halted
        removed:
          type: boolean
          description: Whether the version has been removed since.
        signature:
          type: string
        signer:
          type: string
          description: The owner or writer that signed the move.
          example: ann
        soakRemainingSeconds:
          type: integer
          format: int64
          description: An estimate of what is left of the soak. Only in the phase
            `canary`.
        soakSeconds:
          type: integer
          format: int64
          description: How long the canaries must be live and healthy.
        startedAt:
          type: string
          format: date-time
        subscribers:
          type: integer
          format: int32
          description: The most subscribers that its rollout had.
        unhealthy:
          type: integer
          format: int32
          description: "The subscribers that are unhealthy on the version, or were\
            \ when it was superseded."
        version:
          type: integer
          format: int64
          description: The version's number.
      required:
      - attributes
      - counter
      - failed
      - live
      - outcome
      - phase
      - removed
      - signature
      - signer
      - subscribers
      - version
    MoveTagRequest:
      type: object
      additionalProperties: false
      properties:
        attributes:
          type:
          - object
          - "null"
          additionalProperties:
            type: string
            pattern: "^[^\\x00-\\x1F\\x7F-\\x9F]{0,256}$"
          description: "Optional signed fields: at most 8 entries, each with a key\
            \ of 1 to 32 characters from a-z, 0-9 and '-' that starts with a letter,\
            \ and a value of at most 256 characters without control characters."
          maxProperties: 8
          propertyNames:
            type: string
            pattern: "^[a-z][a-z0-9-]{0,31}$"
        counter:
          type: integer
          format: int64
          description: Above the sequence's lastCounter.
          maximum: 9007199254740991
          minimum: 1
        number:
          type: integer
          format: int64
          description: The version's number.
          maximum: 9007199254740991
          minimum: 1
        signature:
          type: string
          pattern: "^[A-Za-z0-9_-]{86}$"
      required:
      - counter
      - number
      - signature
    Neighbors:
      type: object
      properties:
        fetchers:
          type: array
          description: "A sample of the site's downloaders, with the other importers."
          items:
            $ref: "#/components/schemas/Fetcher"
        holders:
          type: array
          description: Some holders in the site; none if others import for you.
          items:
            $ref: "#/components/schemas/Fetcher"
        importers:
          type: array
          description: "The site's earliest downloaders of your selection, in order."
          items:
            type: string
        peers:
          type: array
          description: Those of the request's names that are online in the site.
          items:
            type: string
        site:
          type: string
          description: Absent if you have no site; the lists are then empty.
      required:
      - fetchers
      - holders
      - importers
      - peers
    NeighborsRequest:
      type: object
      additionalProperties: false
      properties:
        peers:
          type:
          - array
          - "null"
          description: Names to look for in your site.
          items:
            type: string
            not:
              type: string
              pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
            pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
          maxItems: 300
          minItems: 0
        selection:
          type:
          - string
          - "null"
          description: Identifies the wanted chunks. Omit it to take no part in dividing
            them.
          pattern: "^[0-9a-f]{1,16}$"
        startedAtMillis:
          type: integer
          format: int64
          description: "When the download started, since 1970."
          maximum: 9007199254740991
          minimum: 0
      required:
      - startedAtMillis
    NewMirrorRecord:
      type: object
      additionalProperties: false
      properties:
        discardedAt:
          type: integer
          format: int64
          maximum: 253402300799999
          minimum: 0
        key:
          type: string
          description: The caller's public key.
          maxLength: 43
          minLength: 0
          pattern: "^[A-Za-z0-9_-]{43}=?$"
        kind:
          type: string
          pattern: ^(patterns|revision|listing|file)$
        name:
          type: string
          pattern: "^[^\\x00-\\x20]{1,255}$"
        path:
          type: string
          maxLength: 4096
          minLength: 0
          pattern: "^[^\\x00-\\x1f]*$"
        repository:
          type: string
          pattern: "^[!-~]{1,255}$"
        signature:
          type: string
          pattern: "^[A-Za-z0-9_-]{86}$"
        time:
          type: integer
          format: int64
          maximum: 253402300799999
          minimum: 0
        value:
          type: string
          maxLength: 16384
          minLength: 0
          pattern: "^[ -~]*$"
      required:
      - discardedAt
      - key
      - kind
      - name
      - path
      - repository
      - signature
      - time
      - value
    NewOffer:
      type: object
      additionalProperties: false
      properties:
        content:
          type: string
          description: "A content id: ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT.\
            \ `fileswarm id FILE` prints it. ROOT is a Merkle root, which equals the\
            \ file's SHA-256 only up to 16 KiB."
          example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
          pattern: "^([0-9a-f]{64}-[1-9][0-9]{0,15}(-[cn][1-9][0-9]{0,15})?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0)$"
        name:
          type: string
          description: "The file name: 1 to 255 bytes of UTF-8 with a visible character,\
            \ and without '/', control characters or bidirectional controls."
          example: hello.txt
          maxLength: 255
          not:
            type: string
            pattern: "^\\.\\.?$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\u3164\\\
              uFFA0]*$"
          pattern: "^[^/\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
        sha1:
          type:
          - string
          - "null"
          description: "The file's SHA-1, for older tools. It is not verified."
          pattern: "^[0-9A-Fa-f]{40}$"
      required:
      - content
      - name
    Offer:
      type: object
      properties:
        addresses:
          type: array
          description: The owner's addresses; omitted unless you are signed in.
          items:
            $ref: "#/components/schemas/PeerAddress"
        agentless:
          type: boolean
          description: "True if the owner registered without a key, as with curl,\
            \ so that no agent serves this offer; otherwise absent."
        chunkSize:
          type: integer
          format: int64
          description: Size of the largest chunk in bytes.
          example: 9
        chunks:
          type: integer
          format: int32
          example: 1
        content:
          type: string
          example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        name:
          type: string
          example: hello.txt
        offeredAt:
          type: string
          format: date-time
        online:
          type: boolean
          description: Whether the owner is online.
        owner:
          type: string
          example: ann
        sha1:
          type: string
          description: The file's SHA-1 as reported by the owner. It is not verified.
        size:
          type: integer
          format: int64
          description: Size in bytes.
          example: 9
      required:
      - chunkSize
      - chunks
      - content
      - name
      - offeredAt
      - online
      - owner
      - size
    OfferRequest:
      type: object
      additionalProperties: false
      properties:
        offers:
          type: array
          items:
            $ref: "#/components/schemas/NewOffer"
          maxItems: 1000
          minItems: 1
      required:
      - offers
    OfferResult:
      type: object
      properties:
        results:
          type: array
          description: "One result per offer, in request order."
          items:
            $ref: "#/components/schemas/OfferResultEntry"
        warning:
          type: string
          description: Present if no agent serves these offers. The wording may change.
      required:
      - results
    OfferResultEntry:
      type: object
      properties:
        content:
          type: string
        name:
          type: string
        status:
          type: string
          enum:
          - offered
          - already-offered
      required:
      - content
      - name
      - status
    Overview:
      type: object
      properties:
        offeredBytesOnline:
          type: integer
          format: int64
          description: The total size of the offers whose owner is online.
        offers:
          type: integer
          format: int64
        operator:
          type: boolean
          description: Whether the request carried an operator token.
        peers:
          type: integer
          format: int64
          description: Registered peers.
        peersOnline:
          type: integer
          format: int64
        store:
          $ref: "#/components/schemas/StoreStatus"
        truncated:
          type: boolean
          description: "Whether there are too many offers to count, so that both totals\
            \ of offers are lower bounds."
      required:
      - offeredBytesOnline
      - offers
      - operator
      - peers
      - peersOnline
      - store
      - truncated
    PageArchive:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Archive"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageArtifact:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Artifact"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageAssignment:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Assignment"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageAuditEntry:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/AuditEntry"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageBan:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Ban"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageBlock:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Block"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageChangeView:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ChangeView"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageContent:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Content"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageFolderEntry:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/FolderEntry"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageInvitation:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Invitation"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageMember:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Member"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageMessage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Message"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageMirrorRecord:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MirrorRecord"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageMissingListing:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MissingListing"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageMove:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Move"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageOffer:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Offer"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PagePeer:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Peer"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageRollout:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Rollout"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageSubscriber:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Subscriber"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageSubscription:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Subscription"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageSuccession:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Succession"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageSyncMember:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SyncMember"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageTag:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Tag"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    PageVersion:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Version"
        next:
          type:
          - string
          - "null"
          description: Pass this as `after` to get the next page; null on the last
            page.
      required:
      - items
      - next
    Peer:
      type: object
      properties:
        addresses:
          type: array
          description: Absent for anonymous callers; empty while the peer is offline.
          items:
            $ref: "#/components/schemas/PeerAddress"
        agentVersion:
          type: string
          description: "The version reported at the last sign-in. Absent for anonymous\
            \ callers, and if none was reported."
        ephemeral:
          type: boolean
          description: True for a member that vanishes when it stops; otherwise absent.
        key:
          type: string
          description: "The raw Ed25519 public key, in base64url; absent for a name\
            \ without one."
        lastSeenAt:
          type: string
          format: date-time
        name:
          type: string
          example: ann
        online:
          type: boolean
        registeredAt:
          type: string
          format: date-time
      required:
      - lastSeenAt
      - name
      - online
      - registeredAt
    PeerAddress:
      type: object
      properties:
        closed:
          type: boolean
          description: True if the tracker could not connect to this address. Only
            in answers that name a peer to connect to.
        host:
          type: string
        tcpPort:
          type: integer
          format: int32
        udpPort:
          type: integer
          format: int32
    Problem:
      type: object
      description: "An error (RFC 9457). Besides the codes that the operations list,\
        \ an unknown path returns `not-found`, and an unsupported method `method-not-allowed`."
      examples:
      - code: not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: Not found
        type: urn:fileswarm:problem:not-found
      - code: method-not-allowed
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 405
        title: Method not allowed
        type: urn:fileswarm:problem:method-not-allowed
      properties:
        code:
          type: string
        detail:
          type: string
        errors:
          type: array
          items:
            $ref: "#/components/schemas/FieldProblem"
        instance:
          type: string
        peer:
          type: string
        quota:
          type: string
        status:
          type: integer
          format: int32
        title:
          type: string
        type:
          type: string
          format: uri
      required:
      - code
      - detail
      - status
      - title
      - type
    PublishRequest:
      type: object
      additionalProperties: false
      properties:
        attributes:
          type:
          - object
          - "null"
          additionalProperties:
            type: string
            pattern: "^[^\\x00-\\x1F\\x7F-\\x9F]{0,256}$"
          description: "Optional signed fields: at most 8 entries, each with a key\
            \ of 1 to 32 characters from a-z, 0-9 and '-' that starts with a letter,\
            \ and a value of at most 256 characters without control characters."
          maxProperties: 8
          propertyNames:
            type: string
            pattern: "^[a-z][a-z0-9-]{0,31}$"
        body:
          type: string
          description: "The content id of the tree's body, or its stand-in for a change."
          pattern: "^([0-9a-f]{64}-[1-9][0-9]{0,15}(-[cn][1-9][0-9]{0,15})?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0)$"
        change:
          type:
          - string
          - "null"
          description: "For a version without a body: its change, in base64url. See\
            \ docs/internals/change-format.md."
        files:
          type: integer
          format: int64
          maximum: 9007199254740991
          minimum: 0
        message:
          type: string
          description: At most 1000 characters; may be empty.
          maxLength: 1000
          pattern: "^[^\\x00-\\x08\\x0B-\\x1F\\x7F-\\x9F]*$"
        number:
          type: integer
          format: int64
          description: Above the sequence's lastNumber.
          maximum: 9007199254740991
          minimum: 1
        signature:
          type: string
          pattern: "^[A-Za-z0-9_-]{86}$"
        size:
          type: integer
          format: int64
          description: The sum of the file sizes in bytes.
          maximum: 9007199254740991
          minimum: 0
        tag:
          $ref: "#/components/schemas/TagMoveRequest"
        time:
          type: string
          format: date-time
          description: "In UTC, with at most three decimals."
          pattern: "^((19[7-9][0-9]|[2-9][0-9]{3})-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\\
            .[0-9]{1,3})?Z)$"
        tree:
          type: string
          description: "'tree-' and the content id of the index, in the standard layout;\
            \ or the id of the change."
          pattern: "^(tree-([0-9a-f]{64}-[1-9][0-9]{0,15}(-change)?|e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855-0))$"
      required:
      - body
      - files
      - message
      - number
      - signature
      - size
      - tag
      - time
      - tree
    Quota:
      type: object
      properties:
        limit:
          type: integer
          format: int64
        name:
          type: string
          example: holdings-per-peer
        used:
          type: integer
          format: int64
      required:
      - limit
      - name
      - used
    Quotas:
      type: object
      properties:
        quotas:
          type: array
          items:
            $ref: "#/components/schemas/Quota"
      required:
      - quotas
    Reader:
      type: object
      properties:
        key:
          type: string
          description: The member's key when it was added.
        name:
          type: string
          description: "A member, or a group after `@`."
          example: '@gpu'
        stale:
          type: boolean
          description: "Whether it admits no member: the group is empty, or the name\
            \ no longer has that key."
      required:
      - name
      - stale
    Readers:
      type: object
      description: "Who may read a private artifact, besides its owner and writers."
      properties:
        alsoThrough:
          type: object
          additionalProperties:
            type: array
            items:
              type: string
          description: "By the name of a listed member or a writer, the listed groups\
            \ that admit it too."
        confirmedEpoch:
          type: integer
          format: int64
          description: The epoch that the last confirmation started.
        earlierEpochs:
          type: array
          description: "Up to 100 epochs before this one, newest first and without\
            \ gaps."
          items:
            type: integer
            format: int64
        epoch:
          type: integer
          format: int64
          description: Increases when a member loses access.
        name:
          type: string
          example: model
        owner:
          type: string
          example: ann
        readers:
          type: array
          items:
            $ref: "#/components/schemas/Reader"
        salt:
          type: string
          description: Every new version must carry this in its attribute `private`.
      required:
      - epoch
      - name
      - owner
      - readers
      - salt
    ReadersRequest:
      type: object
      additionalProperties: false
      properties:
        readers:
          type: array
          description: "Names of members, and of groups after `@`."
          items:
            type: string
            pattern: "^(@[a-z0-9][a-z0-9._-]{0,31}|[A-Za-z0-9][A-Za-z0-9._-]{0,31})$"
          maxItems: 200
          minItems: 0
      required:
      - readers
    RegisterRequest:
      type: object
      if:
        additionalProperties: true
        properties:
          key:
            type: string
        required:
        - key
      then:
        additionalProperties: true
        properties:
          nonce:
            type: string
          signature:
            type: string
        required:
        - nonce
        - signature
      else:
        additionalProperties: true
        properties:
          nonce:
            type: "null"
          signature:
            type: "null"
          tcpPort:
            maximum: 0
          udpPort:
            maximum: 0
      additionalProperties: false
      description: A key requires a nonce and a signature. A name without a key cannot
        serve files.
      properties:
        agentVersion:
          type:
          - string
          - "null"
          description: "The Fileswarm release of an agent, which must not be below\
            \ the tracker's `minVersion`. Other clients leave it out."
          example: 0.10.0
          pattern: "^[!-~]{1,64}$"
        joinSecret:
          type:
          - string
          - "null"
          description: The secret at the end of a closed tracker's join link.
          maxLength: 128
          minLength: 0
        key:
          type:
          - string
          - "null"
          description: "The raw 32-byte Ed25519 public key, in base64url."
          maxLength: 64
          minLength: 0
          pattern: "^[A-Za-z0-9_-]{43}=?$"
        name:
          type: string
          description: "1 to 32 of A-Z a-z 0-9 . _ -, starting with a letter or digit."
          example: ann
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
        nonce:
          type:
          - string
          - "null"
          description: "From POST /api/v1/challenges, for the purpose 'register'."
          maxLength: 128
          minLength: 0
        signature:
          type:
          - string
          - "null"
          description: "Ed25519, in base64url, over these lines joined by a line feed:\
            \ 'fileswarm/1 register', the tracker's id, the name in lower case, the\
            \ nonce, the TCP port, the UDP port."
          maxLength: 128
          minLength: 0
        tcpPort:
          type:
          - integer
          - "null"
          format: int32
          description: 1024 to 65535; 0 or absent for none.
          maximum: 65535
          minimum: 0
          not:
            type: integer
            maximum: 1023
            minimum: 1
        udpPort:
          type:
          - integer
          - "null"
          format: int32
          description: 1024 to 65535; 0 or absent for none.
          maximum: 65535
          minimum: 0
          not:
            type: integer
            maximum: 1023
            minimum: 1
      required:
      - name
    RemovedVersion:
      type: object
      properties:
        number:
          type: integer
          format: int64
        tree:
          type: string
      required:
      - number
      - tree
    RemovedVersions:
      type: object
      description: "Excludes versions that the store has only forgotten, as after\
        \ a restore."
      properties:
        through:
          type: integer
          format: int64
          description: The last number when the whole artifact was last removed; 0
            if it never was.
        versions:
          type: array
          description: Those that were removed singly since then.
          items:
            $ref: "#/components/schemas/RemovedVersion"
      required:
      - through
      - versions
    Replacements:
      type: object
      properties:
        replacements:
          type: array
          items:
            $ref: "#/components/schemas/IssuedInvitation"
      required:
      - replacements
    ReportRequest:
      type: object
      additionalProperties: false
      properties:
        attachments:
          $ref: "#/components/schemas/Attachments"
        attempt:
          type: integer
          format: int32
          description: The assignment's attempt.
          maximum: 2147483647
          minimum: 0
        blocked:
          type:
          - boolean
          - "null"
          description: "Whether a `waiting` subscriber waits for something outside\
            \ the rollout, such as a source or its disk. If absent, a `reason` means\
            \ that it does."
        bytesDone:
          type:
          - integer
          - "null"
          format: int64
          maximum: 9007199254740991
          minimum: 0
        bytesImported:
          type:
          - integer
          - "null"
          format: int64
          description: The bytes that came from other sites.
          maximum: 9007199254740991
          minimum: 0
        bytesPerSecond:
          type:
          - integer
          - "null"
          format: int64
          maximum: 9007199254740991
          minimum: 0
        bytesReceived:
          type:
          - integer
          - "null"
          format: int64
          description: The bytes that came over the network.
          maximum: 9007199254740991
          minimum: 0
        bytesTotal:
          type:
          - integer
          - "null"
          format: int64
          maximum: 9007199254740991
          minimum: 0
        confirmed:
          type:
          - boolean
          - "null"
          description: "False if the subscriber's hook has not succeeded for `liveVersion`,\
            \ or has failed since."
        counter:
          type: integer
          format: int64
          description: The counter of the assignment's move.
          maximum: 9007199254740991
          minimum: 0
        health:
          $ref: "#/components/schemas/Health"
        highestCounter:
          type:
          - integer
          - "null"
          format: int64
          description: "The counter of the tag's last move that the subscriber has\
            \ verified, for a move that it refuses."
          maximum: 9007199254740991
          minimum: 0
        highestVersion:
          type:
          - integer
          - "null"
          format: int64
          description: "The highest version number that the subscriber has verified,\
            \ for a move that it refuses."
          maximum: 9007199254740991
          minimum: 0
        liveVersion:
          type:
          - integer
          - "null"
          format: int64
          description: The version that the subscriber runs.
          maximum: 9007199254740991
          minimum: 0
        name:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
        owner:
          type: string
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
        reason:
          type:
          - string
          - "null"
          description: Control characters other than line feed and tab are replaced
            by U+FFFD.
          maxLength: 2000
        state:
          type: string
          pattern: ^(waiting|downloading|staged|live|failed)$
        step:
          $ref: "#/components/schemas/Step"
        tag:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      required:
      - attempt
      - counter
      - name
      - owner
      - state
      - tag
    ReportsRequest:
      type: object
      additionalProperties: false
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ReportRequest"
          maxItems: 100
          minItems: 0
      required:
      - items
    ReviewRequest:
      type: object
      additionalProperties: false
      properties:
        joinSecret:
          type: string
          maxLength: 128
          minLength: 0
      required:
      - joinSecret
    ReviewedArtifact:
      type: object
      description: "An artifact, or a name that has only writers or readers."
      properties:
        lastCounter:
          type: integer
          format: int64
        lastNumber:
          type: integer
          format: int64
        name:
          type: string
      required:
      - lastCounter
      - lastNumber
      - name
    Rollout:
      type: object
      description: "The last move of a tag, and how far its subscribers have followed\
        \ it."
      properties:
        attempt:
          type: integer
          format: int32
          description: The number of retries.
        batch:
          type: string
          description: "How many subscribers may be switching at once: N or P%."
        batchSize:
          type: integer
          format: int32
          description: '`batch` as a number. A percentage refers to the online subscribers.'
        canary:
          type: string
          description: "How many subscribers switch first: N or P%."
          example: 10%
        canaryGroup:
          type: string
          description: The group whose subscribers switch first. It overrides `canary`.
        completeCopies:
          type: integer
          format: int32
          description: Online peers that hold all of the version.
        counter:
          type: integer
          format: int64
          description: "The counter of the tag move, which identifies the rollout."
        counts:
          $ref: "#/components/schemas/SubscriberCounts"
        haltedIn:
          type: string
          description: The phase that a retry of a halted rollout returns to.
          enum:
          - staging
          - canary
          - paused
          - rolling
          - released
          - halted
        lost:
          type: integer
          format: int32
          description: "Subscribers that left the rollout while they had a place in\
            \ the batch, or after switching as a canary."
        lostPeers:
          type: array
          description: "The names of the lost subscribers, in lower case. The list\
            \ may be incomplete."
          items:
            type: string
        name:
          type: string
          example: model
        noEligibleCanary:
          type: boolean
          description: True while the rollout waits because no possible canary has
            a hook. Promoting the rollout then skips the canaries.
        owner:
          type: string
          example: ann
        pause:
          type: boolean
          description: Whether the rollout waits for a promotion after the canaries.
        pending:
          type: integer
          format: int32
          description: "Subscribers that were online at the start and are not live,\
            \ unless they went offline while healthy."
        phase:
          type: string
          enum:
          - staging
          - canary
          - paused
          - rolling
          - released
          - halted
        previous:
          type: integer
          format: int64
          description: "The last good version, from the signed move. A halted tag\
            \ resolves to it."
        recovering:
          type: boolean
          description: "True if `completeCopies` is 0, but holders may be reconnecting\
            \ after an outage."
        rollback:
          type: boolean
          description: Whether the move is marked as a rollback.
        signer:
          type: string
          description: The owner or writer that signed the move.
        size:
          type: integer
          format: int64
          description: The sum of the version's file sizes in bytes.
        soakRemainingSeconds:
          type: integer
          format: int64
          description: An estimate of what is left of the soak. Only in the phase
            `canary`.
        soakSeconds:
          type: integer
          format: int64
          description: How long the canaries must be live and healthy.
        soakUnchecked:
          type: boolean
          description: "True if the canaries of a soak are live, and none of them\
            \ reports its health."
        soaking:
          type: boolean
          description: True while the soak's time is running.
        startedAt:
          type: string
          format: date-time
        status:
          type: string
          description: "`failed` if the rollout has halted, a subscriber has failed,\
            \ or an online one is unhealthy on the version. Otherwise `complete` if\
            \ it is released, a subscriber is live and `pending` is 0."
          enum:
          - running
          - complete
          - failed
        stuck:
          type: integer
          format: int32
          description: Switching subscribers that are offline. Each keeps its place
            until a retry.
        subscribers:
          type: integer
          format: int32
        switching:
          type: integer
          format: int32
          description: "Subscribers whose turn has come, as canaries or in a batch,\
            \ and that are not yet live or failed."
        tag:
          type: string
          example: latest
        together:
          type: boolean
          description: Whether all online subscribers stage the version before any
            of them switches.
        version:
          type: integer
          format: int64
          description: The version's number.
      required:
      - attempt
      - completeCopies
      - counter
      - counts
      - lost
      - name
      - owner
      - pause
      - pending
      - phase
      - rollback
      - signer
      - size
      - startedAt
      - status
      - stuck
      - subscribers
      - switching
      - tag
      - together
      - version
    SentMessage:
      type: object
      properties:
        id:
          type: string
          description: "The sender's id, or one that the tracker generated."
        sentAt:
          type: string
          format: date-time
        to:
          type: string
          example: ann
      required:
      - id
      - sentAt
      - to
    Sequence:
      type: object
      description: The highest values ever used under a name; 0 for none.
      properties:
        lastCounter:
          type: integer
          format: int64
        lastNumber:
          type: integer
          format: int64
        removed:
          $ref: "#/components/schemas/RemovedVersions"
        reportedCounter:
          type: integer
          format: int64
          description: "A higher counter that subscribers claim to have seen, as after\
            \ a restore. Sign the next move above it."
      required:
      - lastCounter
      - lastNumber
    Session:
      type: object
      properties:
        credential:
          type: string
          description: "Binds the name to its key, signed by the cluster; absent for\
            \ a name without a key. Payload and signature in base64url, separated\
            \ by a dot."
        credentialExpiresAt:
          type: string
          format: date-time
        name:
          type: string
          example: ann
        peer:
          $ref: "#/components/schemas/Peer"
        replacedAddresses:
          type: array
          description: The addresses at which the name was online until this sign-in;
            empty if it was offline.
          items:
            $ref: "#/components/schemas/PeerAddress"
        token:
          type: string
          description: "Send it as 'Authorization: Bearer TOKEN'."
        tokenExpiresAt:
          type: string
          format: date-time
      required:
      - name
      - peer
      - token
      - tokenExpiresAt
    SignInRequest:
      type: object
      additionalProperties: false
      properties:
        agentVersion:
          type:
          - string
          - "null"
          description: "The Fileswarm release of an agent, which must not be below\
            \ the tracker's `minVersion`. Other clients leave it out."
          example: 0.10.0
          pattern: "^[!-~]{1,64}$"
        name:
          type: string
          example: ann
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
        nonce:
          type: string
          description: "From POST /api/v1/challenges, for the purpose 'sign-in'."
          maxLength: 128
          minLength: 0
        signature:
          type: string
          description: "Ed25519, in base64url, over these lines joined by a line feed:\
            \ 'fileswarm/1 sign-in', the tracker's id, the name in lower case, the\
            \ nonce, the TCP port, the UDP port."
          maxLength: 128
          minLength: 0
        tcpPort:
          type:
          - integer
          - "null"
          format: int32
          description: 1024 to 65535; 0 or absent for none.
          maximum: 65535
          minimum: 0
          not:
            type: integer
            maximum: 1023
            minimum: 1
        udpPort:
          type:
          - integer
          - "null"
          format: int32
          description: 1024 to 65535; 0 or absent for none.
          maximum: 65535
          minimum: 0
          not:
            type: integer
            maximum: 1023
            minimum: 1
      required:
      - name
      - nonce
      - signature
    StatusRequest:
      type: object
      additionalProperties: false
      properties:
        freeDiskBytes:
          type:
          - integer
          - "null"
          format: int64
          description: On the fullest volume that the agent writes to.
          minimum: 0
        site:
          type:
          - string
          - "null"
          description: Overrides the site of the machine's invitation.
          pattern: "^[a-z0-9][a-z0-9._-]{0,31}$"
    Step:
      type: object
      description: "Local work, such as checking or copying files. "
      properties:
        bytesDone:
          type: integer
          format: int64
          maximum: 9007199254740991
          minimum: 0
        bytesPerSecond:
          type: integer
          format: int64
          maximum: 9007199254740991
          minimum: 0
        bytesTotal:
          type: integer
          format: int64
          description: 0 if the step cannot be measured.
          maximum: 9007199254740991
          minimum: 0
        name:
          type: string
          example: copying
          pattern: "^[a-z ]{1,32}$"
      required:
      - bytesDone
      - bytesPerSecond
      - bytesTotal
      - name
    StoreStatus:
      type: object
      properties:
        clockSkewMillis:
          type: integer
          format: int64
          description: How far the store's clock is ahead.
        healthy:
          type: boolean
          description: False if this tracker's clock is too far from the store's.
        latencyMillis:
          type: integer
          format: int64
          description: The round-trip time of one command.
        writable:
          type: boolean
          description: False if writes do not reach a majority of the replica set.
      required:
      - clockSkewMillis
      - healthy
      - latencyMillis
    Subscriber:
      type: object
      properties:
        attachments:
          $ref: "#/components/schemas/Attachments"
        bytesDone:
          type: integer
          format: int64
        bytesImported:
          type: integer
          format: int64
          description: The bytes that came from other sites; absent if its agent does
            not count them.
        bytesPerSecond:
          type: integer
          format: int64
        bytesReceived:
          type: integer
          format: int64
          description: The bytes that came over the network.
        bytesTotal:
          type: integer
          format: int64
        canary:
          type: boolean
        health:
          $ref: "#/components/schemas/Health"
        liveVersion:
          type: integer
          format: int64
          description: "The version that it runs, which may be an earlier one."
        online:
          type: boolean
        peer:
          type: string
          example: web-1
        reason:
          type: string
          description: "Why it waits or has failed. Untrusted text, which may have\
            \ line feeds. Only the owner, writers, operators and the peer itself get\
            \ what the peer has reported, here and in `health`."
        required:
          type: boolean
          description: Whether it was online or reconnecting when the rollout started.
        site:
          type: string
        state:
          type: string
          description: "An offline peer is `offline` unless it has failed, or is live\
            \ and reports no `health`. A `live` peer counts as live only if its `health`\
            \ is absent or `healthy`."
          enum:
          - offline
          - waiting
          - downloading
          - staged
          - live
          - failed
        step:
          $ref: "#/components/schemas/Step"
        switching:
          type: boolean
          description: "Whether its turn has come, as a canary or in a batch, and\
            \ it has no outcome yet."
        updatedAt:
          type: string
          format: date-time
          description: When its report last changed.
      required:
      - canary
      - online
      - peer
      - required
      - state
      - switching
    SubscriberCounts:
      type: object
      description: The number of subscribers in each state. A `live` one whose server
        is starting counts as `staged`.
      properties:
        downloading:
          type: integer
          format: int32
        failed:
          type: integer
          format: int32
        live:
          type: integer
          format: int32
        offline:
          type: integer
          format: int32
        staged:
          type: integer
          format: int32
        unhealthy:
          type: integer
          format: int32
          description: Online subscribers in the state `live` that are unhealthy.
            `live` leaves them out.
        waiting:
          type: integer
          format: int32
      required:
      - downloading
      - failed
      - live
      - offline
      - staged
      - waiting
    Subscription:
      type: object
      properties:
        name:
          type: string
          description: Absent for all of the owner's artifacts.
          example: model
        online:
          type: boolean
          description: Whether the subscriber is online.
        owner:
          type: string
          example: ann
        peer:
          type: string
          example: web-1
        tag:
          type: string
          example: latest
      required:
      - online
      - owner
      - peer
      - tag
    SubscriptionRequest:
      type: object
      additionalProperties: false
      properties:
        attachable:
          type:
          - boolean
          - "null"
          description: Whether the peer vouches for a version only through the hooks
            that it reports.
        name:
          type:
          - string
          - "null"
          description: Leave it out to follow all of the owner's artifacts.
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
        owner:
          type: string
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
        tag:
          type: string
          not:
            type: string
            pattern: "^v[0-9]+$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
      required:
      - owner
      - tag
    SubscriptionsRequest:
      type: object
      additionalProperties: false
      properties:
        archives:
          type:
          - array
          - "null"
          description: "What the peer keeps copies of. An archive gets assignments,\
            \ but is no subscriber of any rollout."
          items:
            $ref: "#/components/schemas/ArchiveRequest"
          maxItems: 10000
          minItems: 0
        items:
          type: array
          items:
            $ref: "#/components/schemas/SubscriptionRequest"
          maxItems: 10000
          minItems: 0
      required:
      - items
    Succession:
      type: object
      description: "A change of an owner's key. `digests` has every artifact, and\
        \ `artifacts` those that you may read."
      properties:
        artifacts:
          type: array
          items:
            $ref: "#/components/schemas/SuccessionLimit"
        digests:
          type: array
          items:
            type: string
        formerKey:
          type: string
        formerSignature:
          type: string
          description: By the former key; absent if it was lost.
        newKey:
          type: string
        owner:
          type: string
        signature:
          type: string
          description: By the new key.
      required:
      - artifacts
      - digests
      - formerKey
      - newKey
      - owner
      - signature
    SuccessionLimit:
      type: object
      properties:
        lastCounter:
          type: integer
          format: int64
          maximum: 9007199254740991
          minimum: 0
        lastNumber:
          type: integer
          format: int64
          maximum: 9007199254740991
          minimum: 0
        name:
          type: string
          maxLength: 255
          not:
            type: string
            pattern: "^[.\\p{Z}]|\\p{Z}$|^[\\p{Z}\\p{C}\\p{M}\\u115F\\u1160\\u2800\\\
              u3164\\uFFA0]*$"
          pattern: "^[^/:\\\\*?%;\\x00-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+$"
        salt:
          type: string
          description: "Random, so that the entry's digest does not reveal a private\
            \ name."
          pattern: "^[0-9a-f]{32}$"
      required:
      - lastCounter
      - lastNumber
      - name
      - salt
    SuccessionRequest:
      type: object
      additionalProperties: false
      properties:
        artifacts:
          type: array
          items:
            $ref: "#/components/schemas/SuccessionLimit"
          maxItems: 10000
          minItems: 0
        formerKey:
          type: string
          pattern: "^[A-Za-z0-9_-]{43}$"
        formerSignature:
          type:
          - string
          - "null"
          description: "By the former key, unless it is lost."
          pattern: "^[A-Za-z0-9_-]{86}$"
        joinSecret:
          type: string
          maxLength: 128
          minLength: 0
        newKey:
          type: string
          pattern: "^[A-Za-z0-9_-]{43}$"
        signature:
          type: string
          description: By the new key.
          pattern: "^[A-Za-z0-9_-]{86}$"
        state:
          type:
          - string
          - "null"
          description: From the review. The request fails if the artifacts have changed
            since.
          maxLength: 64
          minLength: 0
      required:
      - artifacts
      - formerKey
      - joinSecret
      - newKey
      - signature
    SuccessionReview:
      type: object
      properties:
        artifacts:
          type: array
          items:
            $ref: "#/components/schemas/ReviewedArtifact"
        key:
          type: string
          description: The key to be replaced.
        owner:
          type: string
        state:
          type: string
          description: "Changes with the versions, tags, writers and readers."
      required:
      - artifacts
      - key
      - owner
      - state
    SyncMember:
      type: object
      description: A machine that syncs a tag.
      properties:
        lastSeenAt:
          type: string
          format: date-time
        online:
          type: boolean
        peer:
          type: string
          example: ben
        report:
          $ref: "#/components/schemas/SyncMemberReport"
        silent:
          type: boolean
          description: Whether it has sent no report for three minutes.
        since:
          type: string
          format: date-time
          description: When it first reported its present state.
      required:
      - lastSeenAt
      - online
      - peer
      - report
      - silent
      - since
    SyncMemberReport:
      type: object
      properties:
        hasAll:
          type: boolean
          description: Whether those were all files of the version.
        keepsAll:
          type: boolean
          description: "Whether it still has them, and takes the whole folder."
        reason:
          type: string
          description: Why it is behind or has stopped. Untrusted text.
          maxLength: 300
        state:
          type: string
          pattern: ^(current|behind|paused|stopped)$
        tree:
          type: string
          description: That version's tree id.
          pattern: "^[a-z0-9-]{1,100}$"
        version:
          type: integer
          format: int64
          description: The last version of which it has had all files that it takes;
            0 for none.
          maximum: 9007199254740991
          minimum: 0
      required:
      - hasAll
      - keepsAll
      - state
      - version
    Tag:
      type: object
      description: The last move of a tag.
      properties:
        attributes:
          type: object
          additionalProperties:
            type: string
          description: Optional signed fields.
        counter:
          type: integer
          format: int64
          description: Increases with every move.
        name:
          type: string
          example: latest
        signature:
          type: string
        version:
          $ref: "#/components/schemas/Version"
      required:
      - attributes
      - counter
      - name
      - signature
      - version
    TagMoveRequest:
      type: object
      additionalProperties: false
      properties:
        attributes:
          type:
          - object
          - "null"
          additionalProperties:
            type: string
            pattern: "^[^\\x00-\\x1F\\x7F-\\x9F]{0,256}$"
          description: "Optional signed fields, bounded like those of a version."
          maxProperties: 8
          propertyNames:
            type: string
            pattern: "^[a-z][a-z0-9-]{0,31}$"
        counter:
          type: integer
          format: int64
          description: Above the sequence's lastCounter.
          maximum: 9007199254740991
          minimum: 1
        name:
          type: string
          pattern: "^(?!v[0-9]+$)[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
        signature:
          type: string
          pattern: "^[A-Za-z0-9_-]{86}$"
      required:
      - counter
      - name
      - signature
    Tracker:
      type: object
      properties:
        clusterKey:
          type: string
          description: "The raw Ed25519 public key that signs credentials, in base64url."
        features:
          type: array
          description: "Names of parts of the API. Every tracker has all of them,\
            \ and the list is constant."
          items:
            type: string
        gatewayUrl:
          type: string
          description: "The base URL of a gateway, which serves files over HTTP as\
            \ /openapi/gateway.yaml describes. Absent unless the operator has named\
            \ one."
          example: http://files.example:7380
        leaseSeconds:
          type: integer
          format: int64
          description: How long a peer stays online after a heartbeat.
        minVersion:
          type: string
          description: The oldest agent version that the tracker admits.
        open:
          type: boolean
          description: Whether anyone can read and register without the join secret.
        serverTime:
          type: string
          format: date-time
        trackerId:
          type: string
          description: "The cluster's id, shared by all trackers that use the same\
            \ store."
        version:
          type: string
      required:
      - clusterKey
      - leaseSeconds
      - minVersion
      - open
      - serverTime
      - trackerId
      - version
    Version:
      type: object
      description: The signature covers every field except ownerKey and completeCopies.
      properties:
        attributes:
          type: object
          additionalProperties:
            type: string
          description: Optional signed fields.
        body:
          type: string
          description: "The content id of the tree's body, or its stand-in for a change."
        completeCopies:
          type: integer
          format: int32
          description: Online peers that hold the whole version.
        files:
          type: integer
          format: int64
        message:
          type: string
        name:
          type: string
          example: model
        number:
          type: integer
          format: int64
          example: 1
        owner:
          type: string
          example: ann
        ownerKey:
          type: string
          description: The owner's Ed25519 key. Compare it with a pinned one.
        signature:
          type: string
        size:
          type: integer
          format: int64
          description: The sum of the file sizes in bytes.
        time:
          type: string
          format: date-time
          description: By the publisher's clock.
        tree:
          type: string
          description: The tree id.
      required:
      - attributes
      - body
      - completeCopies
      - files
      - message
      - name
      - number
      - owner
      - ownerKey
      - signature
      - size
      - time
      - tree
    Writer:
      type: object
      description: A removed writer has lastNumber and lastCounter.
      properties:
        firstNumber:
          type: integer
          format: int64
          description: The oldest version of a sync whose former files the writer
            may fetch from its members; absent for all.
        key:
          type: string
          description: The writer's Ed25519 key.
        lastCounter:
          type: integer
          format: int64
          description: The last tag counter that a removed writer may have signed.
        lastNumber:
          type: integer
          format: int64
          description: The last version number that a removed writer may have signed.
        name:
          type: string
          example: ci
      required:
      - key
      - name
    WriterKeyRequest:
      type: object
      additionalProperties: false
      properties:
        key:
          type: string
          description: The writer's public Ed25519 key.
          pattern: "^[A-Za-z0-9_-]{43}$"
        signature:
          type: string
          pattern: "^[A-Za-z0-9_-]{86}$"
      required:
      - key
      - signature
    WriterRequest:
      type: object
      additionalProperties: false
      properties:
        firstNumber:
          type:
          - integer
          - "null"
          format: int64
          description: The oldest version of a sync whose former files the writer
            may fetch from its members; absent for all.
          maximum: 9007199254740991
          minimum: 1
        key:
          type: string
          pattern: "^[A-Za-z0-9_-]{43}$"
        lastCounter:
          type:
          - integer
          - "null"
          format: int64
          description: The last tag counter that a removed writer may have signed.
          maximum: 9007199254740991
          minimum: 0
        lastNumber:
          type:
          - integer
          - "null"
          format: int64
          description: The last version number that a removed writer may have signed.
          maximum: 9007199254740991
          minimum: 0
        name:
          type: string
          not:
            type: string
            pattern: "^([Ff][Ii][Ll][Ee][Ss][Ww][Aa][Rr][Mm]|[Ll][Ii][Ss][Tt]|[Ss][Aa][Yy]|[Ss][Ee][Rr][Vv][Ee][Rr]|[Ss][Tt][Aa][Rr][Tt]|[Ss][Tt][Oo][Pp])$"
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$"
      required:
      - key
      - name
    Writers:
      type: object
      description: The owner's signature covers every field except ownerKey and disabledKeys.
      properties:
        counter:
          type: integer
          format: int64
          description: Increases with every change.
        disabledKeys:
          type: array
          description: The keys that the operator has disabled; absent if none.
          items:
            type: string
        name:
          type: string
          example: model
        owner:
          type: string
          example: ann
        ownerKey:
          type: string
          description: The owner's Ed25519 key that signed the list. A former key's
            list gives no rights.
        signature:
          type: string
        writers:
          type: array
          items:
            $ref: "#/components/schemas/Writer"
      required:
      - counter
      - name
      - owner
      - ownerKey
      - signature
      - writers
    WritersRequest:
      type: object
      additionalProperties: false
      properties:
        counter:
          type: integer
          format: int64
          description: Above the counter of the stored list.
          maximum: 9007199254740991
          minimum: 1
        signature:
          type: string
          pattern: "^[A-Za-z0-9_-]{86}$"
        writers:
          type: array
          items:
            $ref: "#/components/schemas/WriterRequest"
          maxItems: 1000
          minItems: 0
      required:
      - counter
      - signature
      - writers
  securitySchemes:
    token:
      description: A session token or the operator token.
      scheme: bearer
      type: http
