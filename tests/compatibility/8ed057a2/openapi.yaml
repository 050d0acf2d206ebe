openapi: 3.1.0
info:
  description: |-
    Who has what, and who is here. The bytes go from peer to peer.

    JSON throughout, times in UTC (ISO 8601), binary values in base64url without padding. A field that means nothing here is refused. Every error is a problem (RFC 9457) with a stable `code`. Writes are safe to repeat. Lists are pages: send `next` of one as `after` of the following.

    To try it here: register a name without a key, press Authorize, and paste the token of the answer.
  license:
    name: Apache-2.0
  title: Fileswarm tracker
  version: "1"
servers:
- description: This tracker
  url: /
security:
- token: []
tags:
- description: What an operator's token is for; it is in the tracker's data folder.
  name: operator
- description: "To one, or to everybody online. They are kept until the receiver acknowledges\
    \ them."
  name: messages
- description: "What happens, as it happens."
  name: events
- description: Signing in and out.
  name: sessions
- description: "What two peers need for a private link, which goes straight between\
    \ them."
  name: introductions
- description: "Which files there are, and who says so."
  name: offers
- description: What a client has to know before anything else.
  name: tracker
- description: "What the files are: bytes, by their id, and who holds them."
  name: contents
- description: Who holds which chunks.
  name: swarm
- description: "Whom one wants to have nothing to do with. They cannot send one messages\
    \ or ask for private links, and see one as offline; they are not told."
  name: blocks
- description: "Who takes part, and who is here."
  name: peers
paths:
  /api/v1/announcements:
    post:
      description: "It is a heartbeat too, and answered like one. For each content\
        \ the highest (epoch, sequence) stays; repeating a request changes nothing.\
        \ no-key for a name without a key."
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `bad-content-id`: This is no content id."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`not-allowed`: Not allowed. `no-key`: This name has no key."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Announce what one holds
      tags:
      - swarm
  /api/v1/bans:
    get:
      description: "For everybody signed in: a credential that is out cannot be taken\
        \ back, so each peer refuses the names and keys listed here."
      operationId: listBans
      parameters:
      - description: The 'next' of the page before.
        in: query
        name: after
        required: false
        schema:
          type: string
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: List who is banned
      tags:
      - operator
  /api/v1/bans/{name}:
    delete:
      operationId: unbanPeer
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A name; case does not matter.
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here. `name-invalid`:\
            \ This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: "Lift a ban, also of the other names of the key"
      tags:
      - operator
    put:
      description: "Its tokens end, it is offline, and neither the name nor its key\
        \ can register or sign in. Peers that reach the tracker refuse it from their\
        \ next heartbeat on. Its offers stay until the name is deregistered."
      operationId: banPeer
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A name; case does not matter.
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here. `name-invalid`:\
            \ This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: "Ban a name, and its key with all names it has"
      tags:
      - operator
  /api/v1/blocks:
    get:
      operationId: listBlocks
      parameters:
      - description: The 'next' of the page before.
        in: query
        name: after
        required: false
        schema:
          type: string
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: "Whom one has blocked, by name"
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
          description: A name; case does not matter.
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here. `name-invalid`:\
            \ This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer. `not-blocked`: This name is\
            \ not blocked."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Lift a block
      tags:
      - blocks
    put:
      description: "It covers messages, private links and presence, now and after\
        \ a deregistration with the same key in between. A name without a key is covered\
        \ until it is given up."
      operationId: block
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A name; case does not matter.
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here. `name-invalid`:\
            \ This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "409":
          content:
            application/problem+json:
              examples:
                already-blocked:
                  $ref: "#/components/examples/already-blocked"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`already-blocked`: This name is blocked already."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
        "422":
          content:
            application/problem+json:
              examples:
                yourself:
                  $ref: "#/components/examples/yourself"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`yourself`: That is yourself."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Block a peer
      tags:
      - blocks
  /api/v1/broadcasts:
    post:
      description: "Except those who have blocked the sender, of whom only the number\
        \ is told."
      operationId: broadcast
      requestBody:
        content:
          application/json:
            examples:
              plain:
                summary: To everybody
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
          description: It was stored before.
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broadcast"
          description: Stored.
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `empty-message`: The message is empty. `message-too-long`:\
            \ The message is too long."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "409":
          content:
            application/problem+json:
              examples:
                message-id-used:
                  $ref: "#/components/examples/message-id-used"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`message-id-used`: The id belongs to another message."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Send a message to everybody online
      tags:
      - messages
  /api/v1/challenges:
    post:
      description: "Registering with a key and signing in answer a challenge. Any\
        \ tracker of the same store takes the answer, once, within a minute."
      operationId: createChallenge
      requestBody:
        content:
          application/json:
            examples:
              register:
                summary: To register ann
                value:
                  name: ann
                  purpose: register
              signIn:
                summary: To sign ann in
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `name-invalid`: This cannot be a name."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security: []
      summary: Get a nonce to sign
      tags:
      - sessions
  /api/v1/contents:
    get:
      description: "Those that somebody offers or holds, online or not. With a prefix\
        \ of 8 digits or more: what an abbreviated id may mean."
      operationId: listContents
      parameters:
      - description: "8 hex digits or more of the id, or all of it."
        example: b283788f
        in: query
        name: prefix
        required: false
        schema:
          type: string
          pattern: "[0-9a-fA-F]{8,64}|[0-9a-fA-F]{64}-[0-9]*(-[cn]?[0-9]*)?"
      - description: The 'next' of the page before.
        in: query
        name: after
        required: false
        schema:
          type: string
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security:
      - token: []
      - {}
      summary: List contents by id
      tags:
      - contents
  /api/v1/contents/{content}:
    get:
      description: content-not-found when nobody offers or holds it; bad-content-id
        when this is no id.
      operationId: getContent
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: path
        name: content
        required: true
        schema:
          type: string
          description: "ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT."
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here. `bad-content-id`:\
            \ This is no content id."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
        "404":
          content:
            application/problem+json:
              examples:
                content-not-found:
                  $ref: "#/components/examples/content-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`content-not-found`: No such content."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security:
      - token: []
      - {}
      summary: Look a content up
      tags:
      - contents
  /api/v1/contents/{content}/fetchers:
    post:
      description: "Peers that know each other before they hold anything pass the\
        \ first chunks on at once. Others hear of the caller for half a minute, those\
        \ who ask the same tracker; to stay among them, ask again. At random where\
        \ there are more than the limit. no-key for a name without a key."
      operationId: joinFetchers
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: path
        name: content
        required: true
        schema:
          type: string
          description: "ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT."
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `bad-content-id`: This is no content id."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`not-allowed`: Not allowed. `no-key`: This name has no key."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: "Say that one fetches a content, and hear who else does"
      tags:
      - swarm
  /api/v1/contents/{content}/holders:
    get:
      description: "Where there are more than the limit, a random sample that prefers\
        \ those with more of the chunks asked for. content-not-found when nobody offers\
        \ or holds it, no-such-chunk for a chunk it has not."
      operationId: listHolders
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: path
        name: content
        required: true
        schema:
          type: string
          description: "ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT."
      - description: "Chunk numbers, such as 0,2,3; all chunks when absent."
        example: "0"
        in: query
        name: chunks
        required: false
        schema:
          type: array
          items:
            type: integer
            format: int32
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `bad-content-id`: This is no content id. `no-such-chunk`:\
            \ The content has no such chunk."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
        "404":
          content:
            application/problem+json:
              examples:
                content-not-found:
                  $ref: "#/components/examples/content-not-found"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`content-not-found`: No such content."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security:
      - token: []
      - {}
      summary: "Who online holds a content, or some of its chunks"
      tags:
      - swarm
  /api/v1/events:
    get:
      description: |-
        One stream for each session: a new one ends the old one. Events are hints, and may come more than once; the resources are the truth.

        | event | data |
        |---|---|
        | `ready` | `{trackerId, leaseSeconds}`; always first |
        | `peer-online` | a Peer; also when its addresses changed |
        | `peer-offline` | `{name, lastSeenAt}` |
        | `offers` | `{added: [Offer], removed: [{content, name, owner}]}`, gathered for up to 250 ms |
        | `message` | a Message of one's inbox, which stays there until it is acknowledged |
        | `introduction` | `{from: Peer, credential, credentialExpiresAt}`: somebody wants a private link |
        | `resync` | `{reason}`: events are gone that this client has not seen, read the resources again |
        | `cursor` | `{}`: nothing happened; only its id counts |
        | `goodbye` | `{reason}`: `shutting-down`, `too-slow`, `replaced` or `signed-out`; the stream ends |

        Each event's id is a cursor. Whoever comes back with the last one as `Last-Event-ID`, to any tracker of the same store, gets what came since, for 15 minutes or so. A comment every 10 seconds shows that the stream is alive.

        Swagger UI shows nothing before the stream has ended: to see events as they come, use `curl -N`.
      operationId: streamEvents
      parameters:
      - description: "What to hear of: presence, files, messages, introductions; all\
          \ when absent."
        in: query
        name: topics
        required: false
        schema:
          type: array
          items:
            type: string
      - description: The id of the last event that was seen.
        in: header
        name: Last-Event-ID
        required: false
        schema:
          type: string
      - description: "The same, for clients that cannot set headers."
        in: query
        name: lastEventId
        required: false
        schema:
          type: string
      responses:
        "200":
          content:
            text/event-stream:
              schema:
                type: string
          description: The stream.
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Hear what happens (server-sent events)
      tags:
      - events
  /api/v1/introductions:
    post:
      description: "For a private link: both need a key (no-key). The other one gets\
        \ the event 'introduction' with the same about the caller."
      operationId: introduce
      requestBody:
        content:
          application/json:
            examples:
              toAnn:
                summary: Somebody with a key asks for ann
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `name-invalid`: This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`not-allowed`: Not allowed. `no-key`: This name has no key.\
            \ `blocked`: The other side does not want to hear from you."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "409":
          content:
            application/problem+json:
              examples:
                peer-offline:
                  $ref: "#/components/examples/peer-offline"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`peer-offline`: The peer is offline."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
        "422":
          content:
            application/problem+json:
              examples:
                yourself:
                  $ref: "#/components/examples/yourself"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`yourself`: That is yourself."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Be introduced to a peer online
      tags:
      - introductions
  /api/v1/messages:
    get:
      description: "Reading takes nothing away: acknowledge what was read. 'after'\
        \ is for the pages of one look; the next look starts at the beginning."
      operationId: listMessages
      parameters:
      - description: The 'next' of the page before.
        in: query
        name: after
        required: false
        schema:
          type: string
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: "One's inbox, oldest first"
      tags:
      - messages
    post:
      description: Kept while the receiver is offline; in the order of sending for
        each sender. inbox-full when 1000 wait already.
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
                summary: One that may be sent again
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
          description: It was stored before.
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SentMessage"
          description: Stored.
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `name-invalid`: This cannot be a name. `empty-message`:\
            \ The message is empty. `message-too-long`: The message is too long."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`not-allowed`: Not allowed. `blocked`: The other side does\
            \ not want to hear from you."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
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
          description: "`inbox-full`: The inbox is full. `message-id-used`: The id\
            \ belongs to another message."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
        "422":
          content:
            application/problem+json:
              examples:
                yourself:
                  $ref: "#/components/examples/yourself"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`yourself`: That is yourself."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Send a message to one
      tags:
      - messages
  /api/v1/messages/acknowledgements:
    post:
      description: They are forgotten then. Repeating it does no harm.
      operationId: acknowledgeMessages
      requestBody:
        content:
          application/json:
            examples:
              read:
                summary: Two that have been read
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Say that messages have been read
      tags:
      - messages
  /api/v1/offers:
    delete:
      description: "One's own; an operator says whose. Without a name, all of the\
        \ owner's names for the content. offer-not-found when there was none."
      operationId: withdrawOffer
      parameters:
      - example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        in: query
        name: content
        required: true
        schema:
          type: string
          description: "ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT."
      - description: The file's name.
        example: hello.txt
        in: query
        name: name
        required: false
        schema:
          type: string
      - description: For operators.
        in: query
        name: owner
        required: false
        schema:
          type: string
          description: A name; case does not matter.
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `bad-content-id`: This is no content id. `name-invalid`:\
            \ This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`offer-not-found`: No such offer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Withdraw an offer
      tags:
      - offers
    get:
      description: "By name in lower case, then owner, then content; of those found\
        \ by words, all that have the first one come before those that have longer\
        \ ones in its place. A page that was asked for online=true or false may be\
        \ short although more follows: go by 'next' alone."
      operationId: listOffers
      parameters:
      - description: "Words: each must begin some word of the name. Case and punctuation\
          \ do not matter."
        example: hello
        in: query
        name: q
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 0
      - description: "The file's whole name, as it was offered: case counts, and so\
          \ does every other character."
        example: hello.txt
        in: query
        name: name
        required: false
        schema:
          type: string
      - in: query
        name: owner
        required: false
        schema:
          type: string
          description: A name; case does not matter.
      - description: Bytes.
        in: query
        name: minSize
        required: false
        schema:
          type: integer
          format: int64
          minimum: 0
      - description: Bytes.
        in: query
        name: maxSize
        required: false
        schema:
          type: integer
          format: int64
          minimum: 0
      - description: "Only those of owners online, or only those of owners offline."
        in: query
        name: online
        required: false
        schema:
          type: boolean
      - description: The 'next' of the page before.
        in: query
        name: after
        required: false
        schema:
          type: string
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `name-invalid`: This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security:
      - token: []
      - {}
      summary: List or search offers
      tags:
      - offers
    post:
      description: "One or many, all or none: a wrong entry (validation-failed, bad-content-id)\
        \ refuses them all. Offering the same content under the same name again changes\
        \ nothing and says already-offered. A name without a key may offer, but is\
        \ never a source."
      operationId: offer
      requestBody:
        content:
          application/json:
            examples:
              one:
                summary: One small file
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `bad-content-id`: This is no content id."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Offer files
      tags:
      - offers
  /api/v1/peers:
    get:
      operationId: listPeers
      parameters:
      - description: "Only those online, or only those offline."
        in: query
        name: online
        required: false
        schema:
          type: boolean
      - description: "Only those who were here within this time: seconds, or ISO 8601\
          \ such as PT10M."
        example: PT10M
        in: query
        name: since
        required: false
        schema:
          type: string
      - description: The 'next' of the page before.
        in: query
        name: after
        required: false
        schema:
          type: string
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-parameter`: The request has a parameter\
            \ that means nothing here."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security:
      - token: []
      - {}
      summary: List peers by name
      tags:
      - peers
    post:
      description: "With a key, answering a challenge for the purpose 'register':\
        \ the name is that key's until it is deregistered, and registering it again\
        \ with the same key signs in (200). Without a key the name may read and talk,\
        \ is never a source, and lapses after 24 hours unused."
      operationId: registerPeer
      requestBody:
        content:
          application/json:
            examples:
              keyless:
                summary: A name that may read and talk
                value:
                  name: ben
              withKey:
                summary: The form of a name with a key; nonce and signature must be
                  real ones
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
          description: The name was the caller's already; signed in.
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Session"
          description: "Registered, and signed in."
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `name-invalid`: This cannot be a name. `challenge-invalid`:\
            \ The nonce is none of this tracker's. `challenge-expired`: The nonce\
            \ has expired. `challenge-used`: The nonce was used before."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
        "403":
          content:
            application/problem+json:
              examples:
                bad-signature:
                  $ref: "#/components/examples/bad-signature"
                banned:
                  $ref: "#/components/examples/banned"
                join-secret-required:
                  $ref: "#/components/examples/join-secret-required"
                join-secret-wrong:
                  $ref: "#/components/examples/join-secret-wrong"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`bad-signature`: The signature does not fit. `join-secret-required`:\
            \ Joining this tracker needs its join secret. `join-secret-wrong`: The\
            \ join secret is wrong. `banned`: This name is banned."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "409":
          content:
            application/problem+json:
              examples:
                name-taken:
                  $ref: "#/components/examples/name-taken"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`name-taken`: The name is taken."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security:
      - token: []
      - {}
      summary: Register a name
      tags:
      - peers
  /api/v1/peers/{name}:
    delete:
      description: "One's own, or any as an operator: its offers, what it holds and\
        \ its tokens go, and the name is free. May be repeated with the token that\
        \ it ended, while nobody has taken the name again."
      operationId: deregisterPeer
      parameters:
      - example: ben
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A name; case does not matter.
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here. `name-invalid`:\
            \ This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Give a name up
      tags:
      - peers
    get:
      operationId: getPeer
      parameters:
      - example: ben
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A name; case does not matter.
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here. `name-invalid`:\
            \ This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security:
      - token: []
      - {}
      summary: Look a peer up
      tags:
      - peers
    patch:
      description: What is absent stays. The address of the connection is always among
        a peer's addresses.
      operationId: updateAddresses
      parameters:
      - example: ann
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A name; case does not matter.
      requestBody:
        content:
          application/json:
            examples:
              ports:
                summary: Other ports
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `name-invalid`: This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`not-allowed`: Not allowed. `no-key`: This name has no key."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
        "422":
          content:
            application/problem+json:
              examples:
                host-not-verified:
                  $ref: "#/components/examples/host-not-verified"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`host-not-verified`: The peer was not found at that address."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Change one's own ports and host
      tags:
      - peers
  /api/v1/peers/{name}/heartbeat:
    post:
      description: Renews the lease for 30 seconds; every 10 is a good rhythm. An
        announcement does so too.
      operationId: heartbeat
      parameters:
      - example: ben
        in: path
        name: name
        required: true
        schema:
          type: string
          description: A name; case does not matter.
      requestBody:
        content:
          application/json:
            examples:
              alive:
                summary: Still here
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `name-invalid`: This cannot be a name."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Stay online
      tags:
      - peers
  /api/v1/sessions:
    post:
      description: "Answers a challenge for the purpose 'sign-in'. Gives a token for\
        \ 24 hours and a credential, and the peer is online. Tokens from before stay\
        \ valid."
      operationId: signIn
      requestBody:
        content:
          application/json:
            examples:
              form:
                summary: The form; nonce and signature must be real ones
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
          description: "`validation-failed`: A value is not allowed. `malformed-request`:\
            \ The request cannot be read. `unknown-field`: The request has a field\
            \ that means nothing here. `unknown-parameter`: The request has a parameter\
            \ that means nothing here. `name-invalid`: This cannot be a name. `challenge-invalid`:\
            \ The nonce is none of this tracker's. `challenge-expired`: The nonce\
            \ has expired. `challenge-used`: The nonce was used before."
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
          description: "`bad-signature`: The signature does not fit. `banned`: This\
            \ name is banned. `no-key`: This name has no key."
        "404":
          content:
            application/problem+json:
              examples:
                unknown-peer:
                  $ref: "#/components/examples/unknown-peer"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unknown-peer`: No such peer."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "408":
          content:
            application/problem+json:
              examples:
                too-slow:
                  $ref: "#/components/examples/too-slow"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-slow`: The request came too slowly."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "415":
          content:
            application/problem+json:
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/unsupported-media-type"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`unsupported-media-type`: The request's form is not understood."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security: []
      summary: Sign in with a registered key
      tags:
      - sessions
  /api/v1/sessions/current:
    delete:
      description: "The token of this request ends, and the peer is offline at once.\
        \ The name stays its own. May be repeated with the token that it ended."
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here."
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
          description: "`not-signed-in`: Not signed in. `token-expired`: The token\
            \ has expired."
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
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      summary: Sign out
      tags:
      - sessions
  /api/v1/tracker:
    get:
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
          description: "`malformed-request`: The request cannot be read. `unknown-parameter`:\
            \ The request has a parameter that means nothing here."
        "406":
          content:
            application/problem+json:
              examples:
                not-acceptable:
                  $ref: "#/components/examples/not-acceptable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`not-acceptable`: The answer exists in another form only."
        "413":
          content:
            application/problem+json:
              examples:
                too-large:
                  $ref: "#/components/examples/too-large"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`too-large`: The request is too large."
        "421":
          content:
            application/problem+json:
              examples:
                wrong-host:
                  $ref: "#/components/examples/wrong-host"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`wrong-host`: The request is for another host."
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
          description: "`headers-too-large`: The request's headers are too large."
        "500":
          content:
            application/problem+json:
              examples:
                internal:
                  $ref: "#/components/examples/internal"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`internal`: The tracker has a fault."
        "503":
          content:
            application/problem+json:
              examples:
                store-unavailable:
                  $ref: "#/components/examples/store-unavailable"
              schema:
                $ref: "#/components/schemas/Problem"
          description: "`store-unavailable`: The tracker's store does not answer."
      security: []
      summary: "What this tracker is; needs no token, ever"
      tags:
      - tracker
components:
  examples:
    already-blocked:
      summary: This name is blocked already
      value:
        code: already-blocked
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: This name is blocked already
        type: urn:fileswarm:problem:already-blocked
    bad-content-id:
      summary: This is no content id
      value:
        code: bad-content-id
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: This is no content id
        type: urn:fileswarm:problem:bad-content-id
    bad-signature:
      summary: The signature does not fit
      value:
        code: bad-signature
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: The signature does not fit
        type: urn:fileswarm:problem:bad-signature
    banned:
      summary: This name is banned
      value:
        code: banned
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: This name is banned
        type: urn:fileswarm:problem:banned
    blocked:
      summary: The other side does not want to hear from you
      value:
        code: blocked
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: The other side does not want to hear from you
        type: urn:fileswarm:problem:blocked
    challenge-expired:
      summary: The nonce has expired
      value:
        code: challenge-expired
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The nonce has expired
        type: urn:fileswarm:problem:challenge-expired
    challenge-invalid:
      summary: The nonce is none of this tracker's
      value:
        code: challenge-invalid
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The nonce is none of this tracker's
        type: urn:fileswarm:problem:challenge-invalid
    challenge-used:
      summary: The nonce was used before
      value:
        code: challenge-used
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The nonce was used before
        type: urn:fileswarm:problem:challenge-used
    content-not-found:
      summary: No such content
      value:
        code: content-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: No such content
        type: urn:fileswarm:problem:content-not-found
    empty-message:
      summary: The message is empty
      value:
        code: empty-message
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The message is empty
        type: urn:fileswarm:problem:empty-message
    headers-too-large:
      summary: The request's headers are too large
      value:
        code: headers-too-large
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 431
        title: The request's headers are too large
        type: urn:fileswarm:problem:headers-too-large
    host-not-verified:
      summary: The peer was not found at that address
      value:
        code: host-not-verified
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 422
        title: The peer was not found at that address
        type: urn:fileswarm:problem:host-not-verified
    inbox-full:
      summary: The inbox is full
      value:
        code: inbox-full
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: The inbox is full
        type: urn:fileswarm:problem:inbox-full
    internal:
      summary: The tracker has a fault
      value:
        code: internal
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 500
        title: The tracker has a fault
        type: urn:fileswarm:problem:internal
    join-secret-required:
      summary: Joining this tracker needs its join secret
      value:
        code: join-secret-required
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: Joining this tracker needs its join secret
        type: urn:fileswarm:problem:join-secret-required
    join-secret-wrong:
      summary: The join secret is wrong
      value:
        code: join-secret-wrong
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: The join secret is wrong
        type: urn:fileswarm:problem:join-secret-wrong
    malformed-request:
      summary: The request cannot be read
      value:
        code: malformed-request
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The request cannot be read
        type: urn:fileswarm:problem:malformed-request
    message-id-used:
      summary: The id belongs to another message
      value:
        code: message-id-used
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: The id belongs to another message
        type: urn:fileswarm:problem:message-id-used
    message-too-long:
      summary: The message is too long
      value:
        code: message-too-long
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The message is too long
        type: urn:fileswarm:problem:message-too-long
    method-not-allowed:
      summary: This method does not work here
      value:
        code: method-not-allowed
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 405
        title: This method does not work here
        type: urn:fileswarm:problem:method-not-allowed
    name-invalid:
      summary: This cannot be a name
      value:
        code: name-invalid
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: This cannot be a name
        type: urn:fileswarm:problem:name-invalid
    name-taken:
      summary: The name is taken
      value:
        code: name-taken
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: The name is taken
        type: urn:fileswarm:problem:name-taken
    no-key:
      summary: This name has no key
      value:
        code: no-key
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 403
        title: This name has no key
        type: urn:fileswarm:problem:no-key
    no-such-chunk:
      summary: The content has no such chunk
      value:
        code: no-such-chunk
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The content has no such chunk
        type: urn:fileswarm:problem:no-such-chunk
    not-acceptable:
      summary: The answer exists in another form only
      value:
        code: not-acceptable
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 406
        title: The answer exists in another form only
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
      summary: This name is not blocked
      value:
        code: not-blocked
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: This name is not blocked
        type: urn:fileswarm:problem:not-blocked
    not-found:
      summary: There is nothing here
      value:
        code: not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: There is nothing here
        type: urn:fileswarm:problem:not-found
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
      summary: No such offer
      value:
        code: offer-not-found
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: No such offer
        type: urn:fileswarm:problem:offer-not-found
    peer-offline:
      summary: The peer is offline
      value:
        code: peer-offline
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 409
        title: The peer is offline
        type: urn:fileswarm:problem:peer-offline
    store-unavailable:
      summary: The tracker's store does not answer
      value:
        code: store-unavailable
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 503
        title: The tracker's store does not answer
        type: urn:fileswarm:problem:store-unavailable
    token-expired:
      summary: The token has expired
      value:
        code: token-expired
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 401
        title: The token has expired
        type: urn:fileswarm:problem:token-expired
    too-large:
      summary: The request is too large
      value:
        code: too-large
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 413
        title: The request is too large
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
      summary: The request came too slowly
      value:
        code: too-slow
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 408
        title: The request came too slowly
        type: urn:fileswarm:problem:too-slow
    unknown-field:
      summary: The request has a field that means nothing here
      value:
        code: unknown-field
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The request has a field that means nothing here
        type: urn:fileswarm:problem:unknown-field
    unknown-parameter:
      summary: The request has a parameter that means nothing here
      value:
        code: unknown-parameter
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: The request has a parameter that means nothing here
        type: urn:fileswarm:problem:unknown-parameter
    unknown-peer:
      summary: No such peer
      value:
        code: unknown-peer
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 404
        title: No such peer
        type: urn:fileswarm:problem:unknown-peer
    unsupported-media-type:
      summary: The request's form is not understood
      value:
        code: unsupported-media-type
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 415
        title: The request's form is not understood
        type: urn:fileswarm:problem:unsupported-media-type
    validation-failed:
      summary: A value is not allowed
      value:
        code: validation-failed
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 400
        title: A value is not allowed
        type: urn:fileswarm:problem:validation-failed
    wrong-host:
      summary: The request is for another host
      value:
        code: wrong-host
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 421
        title: The request is for another host
        type: urn:fileswarm:problem:wrong-host
    yourself:
      summary: That is yourself
      value:
        code: yourself
        detail: "What happened, why, and what to try."
        instance: /api/v1/...
        status: 422
        title: That is yourself
        type: urn:fileswarm:problem:yourself
  schemas:
    AcknowledgementRequest:
      type: object
      additionalProperties: false
      properties:
        ids:
          type: array
          description: Ids of messages in the inbox; those that are not there do no
            harm.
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
          type: string
          description: "A host name or IP address of one's own, which counts after\
            \ the tracker has dialled its TCP port and found the registered key, until\
            \ the next signing in; empty to take it back; absent to leave it."
          maxLength: 253
          minLength: 0
        tcpPort:
          type: integer
          format: int32
          description: 1024 to 65535; 0 for none; absent to leave it.
        udpPort:
          type: integer
          format: int32
          description: 1024 to 65535; 0 for none; absent to leave it.
    Announcement:
      type: object
      additionalProperties: false
      description: "Exactly one of map, complete and gone."
      properties:
        complete:
          type:
          - boolean
          - "null"
          description: "true: all chunks are held."
          example: true
        content:
          type: string
          example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        gone:
          type:
          - boolean
          - "null"
          description: "true: none is held any more."
        map:
          type:
          - string
          - "null"
          description: "Which chunks are held, in base64url: chunk i is bit 7 - i\
            \ % 8 of byte i / 8, spare bits are 0."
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
          description: Higher than any before in each run of the peer; the time of
            its start will do.
          example: 1790000000000
          minimum: 0
        full:
          type: boolean
          description: The peer holds nothing but what it announced with this epoch;
            what it announced with earlier ones is forgotten.
        sequence:
          type: integer
          format: int64
          description: Rises with each request of an epoch.
          example: 1
          minimum: 0
      required:
      - announcements
      - epoch
      - sequence
    Ban:
      type: object
      properties:
        bannedAt:
          type: string
          format: date-time
        key:
          type: string
          description: "The key that the name had, which is banned with it; absent\
            \ when it had none."
        name:
          type: string
          description: In lower case.
          example: mallory
      required:
      - bannedAt
      - name
    Block:
      type: object
      properties:
        name:
          type: string
          description: Who is blocked.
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
          description: "The sender's, or one the tracker made."
        inboxesFull:
          type: integer
          format: int32
          description: How many peers online did not get it because their inbox is
            full.
        recipients:
          type: integer
          format: int32
          description: Into how many inboxes it came.
        sentAt:
          type: string
          format: date-time
        withheld:
          type: integer
          format: int32
          description: How many peers online did not get it because they have blocked
            the sender.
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
          type: string
          description: "Made by the sender. The same sender repeating it within a\
            \ day is answered 200 and sends nothing again, so that a retry is safe."
          pattern: "[A-Za-z0-9._-]{1,64}"
        text:
          type: string
          description: "1 to 4096 characters (code points), not only white space."
      required:
      - text
    Challenge:
      type: object
      properties:
        expiresAt:
          type: string
          format: date-time
        nonce:
          type: string
          description: Works once.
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
        purpose:
          type: string
          enum:
          - register
          - sign-in
      required:
      - name
      - purpose
    Content:
      type: object
      properties:
        chunkSize:
          type: integer
          format: int64
          description: Bytes of the largest chunk.
          example: 9
        chunks:
          type: integer
          format: int32
          example: 1
        completeHolders:
          type: integer
          format: int32
          description: Peers online that hold all chunks.
        content:
          type: string
          example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        holders:
          type: integer
          format: int32
          description: Peers online that hold one or more chunks.
        names:
          type: array
          description: "File names it is offered under, 20 at most. The one that it\
            \ was offered under first comes first: who offers it later has no say\
            \ in what it is called."
          items:
            type: string
        offers:
          type: integer
          format: int64
          description: By owners online or not.
        size:
          type: integer
          format: int64
          description: Bytes.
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
    HeartbeatAnswer:
      type: object
      properties:
        bansVersion:
          type: integer
          format: int64
          description: "Changes when a name is banned or let in again: read the bans\
            \ anew then."
        credential:
          type: string
          description: "A fresh one, when the last one given out is past half its\
            \ life."
        credentialExpiresAt:
          type: string
          format: date-time
        epoch:
          type: integer
          format: int64
          description: Of the newest announcement that is stored; 0 before the first.
        leaseUntil:
          type: string
          format: date-time
          description: Until then the peer counts as online.
        sequence:
          type: integer
          format: int64
          description: Of the newest announcement that is stored. A peer that is ahead
            announces again.
        tableVersion:
          type: integer
          format: int64
          description: Grows when who is online or what is offered has changed.
        waitingMessages:
          type: integer
          format: int64
          description: Messages that wait in the inbox.
      required:
      - bansVersion
      - epoch
      - leaseUntil
      - sequence
      - tableVersion
      - waitingMessages
    HeartbeatRequest:
      type: object
      additionalProperties: false
      properties:
        epoch:
          type: integer
          format: int64
          description: Of the newest announcement sent; it changes nothing.
        sequence:
          type: integer
          format: int64
          description: Of the newest announcement sent; it changes nothing.
    Holder:
      type: object
      properties:
        addresses:
          type: array
          description: Absent for readers that are not signed in.
          items:
            $ref: "#/components/schemas/PeerAddress"
        complete:
          type: boolean
        held:
          type: integer
          format: int32
          description: How many chunks.
        key:
          type: string
          description: "The raw Ed25519 public key, in base64url."
        map:
          type: string
          description: "Which chunks, in base64url: chunk i is bit 7 - i % 8 of byte\
            \ i / 8. Absent for readers that are not signed in."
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
        available:
          type: boolean
          description: Whether somebody online holds each of the chunks asked for.
        chunks:
          type: integer
          format: int32
          description: How many chunks the content has.
        content:
          type: string
        holders:
          type: array
          description: By name.
          items:
            $ref: "#/components/schemas/Holder"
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
          description: How many messages wait.
      required:
      - waiting
    Introduction:
      type: object
      properties:
        credential:
          type: string
          description: "The cluster's signed word that the other name has this key,\
            \ for when the tracker is away. Payload and signature, each in base64url,\
            \ with a dot between."
        credentialExpiresAt:
          type: string
          format: date-time
        peer:
          $ref: "#/components/schemas/Peer"
          description: "The other one, with key and addresses."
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
          description: Whom one wants to talk to.
          example: ann
      required:
      - to
    Message:
      type: object
      properties:
        broadcast:
          type: boolean
          description: Whether it was for everybody.
        from:
          type: string
          description: "The sender: whoever its token said."
          example: ben
        id:
          type: string
          description: "Unique in this inbox: a message that comes again has the same."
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
          type: string
          description: "Made by the sender. The same sender repeating it within a\
            \ day is answered 200 and sends nothing again, so that a retry is safe."
          pattern: "[A-Za-z0-9._-]{1,64}"
        text:
          type: string
          description: "1 to 4096 characters (code points), not only white space."
        to:
          type: string
          description: The receiver.
          example: ann
      required:
      - text
      - to
    NewOffer:
      type: object
      additionalProperties: false
      properties:
        content:
          type: string
          description: "ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT."
          example: b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9
        name:
          type: string
          description: "The file's name: 1 to 255 bytes in UTF-8, with something to\
            \ be seen, without '/', control characters and those that turn text around."
          example: hello.txt
        sha1:
          type: string
          description: "SHA-1 of the file, for older tools; nobody checks it."
          pattern: "[0-9A-Fa-f]{40}"
      required:
      - content
      - name
    Offer:
      type: object
      properties:
        addresses:
          type: array
          description: The owner's; absent for readers that are not signed in.
          items:
            $ref: "#/components/schemas/PeerAddress"
        chunkSize:
          type: integer
          format: int64
          description: Bytes of the largest chunk.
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
          description: What the owner says the SHA-1 of the file is; nobody has checked
            it.
        size:
          type: integer
          format: int64
          description: Bytes.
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
          description: "One for each offer sent, in its order."
          items:
            $ref: "#/components/schemas/OfferResultEntry"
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
          description: Send it as 'after' for what follows; null at the end.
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
          description: Send it as 'after' for what follows; null at the end.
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
          description: Send it as 'after' for what follows; null at the end.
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
          description: Send it as 'after' for what follows; null at the end.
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
          description: Send it as 'after' for what follows; null at the end.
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
          description: Send it as 'after' for what follows; null at the end.
      required:
      - items
      - next
    Peer:
      type: object
      properties:
        addresses:
          type: array
          description: Absent for readers that are not signed in; none while it is
            offline.
          items:
            $ref: "#/components/schemas/PeerAddress"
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
    RegisterRequest:
      type: object
      additionalProperties: false
      description: "With a key: a nonce and a signature as well. Without: a name that\
        \ may read and talk only."
      properties:
        joinSecret:
          type: string
          description: What the join link of a closed tracker ends in.
          maxLength: 128
          minLength: 0
        key:
          type: string
          description: "The raw 32-byte Ed25519 public key, in base64url."
          maxLength: 64
          minLength: 0
        name:
          type: string
          description: "1 to 32 of A-Z a-z 0-9 . _ -, starting with a letter or digit."
          example: ann
        nonce:
          type: string
          description: "From POST /api/v1/challenges, for the purpose 'register'."
          maxLength: 128
          minLength: 0
        signature:
          type: string
          description: "Ed25519, in base64url, over these lines joined by a line feed:\
            \ 'fileswarm/1 register', the tracker's id, the name in lower case, the\
            \ nonce, the TCP port, the UDP port."
          maxLength: 128
          minLength: 0
        tcpPort:
          type: integer
          format: int32
          description: 1024 to 65535; 0 or absent for none.
        udpPort:
          type: integer
          format: int32
          description: 1024 to 65535; 0 or absent for none.
      required:
      - name
    SentMessage:
      type: object
      properties:
        id:
          type: string
          description: "The sender's, or one the tracker made."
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
    Session:
      type: object
      properties:
        credential:
          type: string
          description: "The cluster's signed word that this name has this key; absent\
            \ for a name without one. Payload and signature, each in base64url, with\
            \ a dot between."
        credentialExpiresAt:
          type: string
          format: date-time
        name:
          type: string
          example: ann
        peer:
          $ref: "#/components/schemas/Peer"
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
        name:
          type: string
          example: ann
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
          type: integer
          format: int32
          description: 1024 to 65535; 0 or absent for none.
        udpPort:
          type: integer
          format: int32
          description: 1024 to 65535; 0 or absent for none.
      required:
      - name
      - nonce
      - signature
    Tracker:
      type: object
      properties:
        clusterKey:
          type: string
          description: "The raw Ed25519 public key that signs credentials, in base64url."
        leaseSeconds:
          type: integer
          format: int64
          description: How long a peer counts as online after a heartbeat.
        minVersion:
          type: string
          description: The oldest agent this tracker works with.
        open:
          type: boolean
          description: "Whether strangers may read, and anybody may register."
        serverTime:
          type: string
          format: date-time
        trackerId:
          type: string
          description: "Of the cluster: the same at every tracker of one store."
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
  securitySchemes:
    token:
      description: "The token of a session, or an operator's."
      scheme: bearer
      type: http
