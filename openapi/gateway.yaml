# Not generated. GatewayContractTest holds this file against a running gateway.
openapi: 3.1.0
info:
  title: Fileswarm gateway
  version: "1"
  license: { name: Apache-2.0, identifier: Apache-2.0 }
  description: |-
    A gateway lets any HTTP client list, search, download and upload files. `GET /api/v1/tracker` at a tracker may name one as `gatewayUrl`.

        curl -u ":$TOKEN" "$GATEWAY/?q=report&format=json"
        curl -u ":$TOKEN" -fO "$GATEWAY/files/report.pdf"
        curl -T report.pdf "$UPLOAD_LINK"

    Names are percent-encoded UTF-8. **A `path` parameter may have several segments; do not encode the slashes between them.**
    Every GET also works as HEAD. WebDAV and the Hugging Face routes are described in docs/reference/gateway.md.
servers:
  - url: "{gatewayUrl}"
    variables:
      gatewayUrl: { default: "http://127.0.0.1:7380" }
security: [{ bearer: [] }, { basic: [] }, {}]
tags:
  - name: read
    description: Listing, search and download. The token is needed, except on loopback without `--url`, `--private` or a proxy, or with `--open`.
  - name: links
    description: "`fileswarm link` prints a URL that opens one file or folder without the token."
  - name: upload
    description: "`fileswarm link --upload DIR` prints a URL that takes files. The token never allows an upload."
  - name: tus
    description: |-
      Resumable uploads by tus 1.0, with the extensions creation, creation-with-upload and termination.
      The gateway refuses `Upload-Concat`, which `parallelUploads` sends, and `Upload-Defer-Length`. It does not check `Upload-Checksum`.
      `HEAD` repeats the metadata, or only `filename` if the metadata exceeds 3 KiB.
      The upload page uses the `Fileswarm-*` headers, and any other client may use them too.

paths:
  /:
    get:
      operationId: listRoot
      tags: [read]
      summary: List the top, or search everything
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/listingFormat"
      responses:
        "200": { $ref: "#/components/responses/Listing" }
        "401": { $ref: "#/components/responses/NoToken" }
        default: { $ref: "#/components/responses/Error" }
  /files/:
    get:
      operationId: listOffers
      tags: [read]
      summary: List or search the offered files
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/listingFormat"
      responses:
        "200": { $ref: "#/components/responses/Listing" }
        "401": { $ref: "#/components/responses/NoToken" }
        default: { $ref: "#/components/responses/Error" }
  /files/{file}:
    parameters:
      - $ref: "#/components/parameters/file"
    get:
      operationId: getOffer
      tags: [read]
      summary: Download an offered file
      parameters:
        - $ref: "#/components/parameters/Range"
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200": { $ref: "#/components/responses/File" }
        "206": { $ref: "#/components/responses/Range" }
        "304": { $ref: "#/components/responses/NotModified" }
        "401": { $ref: "#/components/responses/NoToken" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/Ambiguous" }
        "416": { $ref: "#/components/responses/BadRange" }
        default: { $ref: "#/components/responses/Error" }
  /files/{content}/{name}:
    parameters:
      - $ref: "#/components/parameters/content"
      - $ref: "#/components/parameters/name"
    get:
      operationId: getOfferAs
      tags: [read]
      summary: Download an offered file under a name
      parameters:
        - $ref: "#/components/parameters/Range"
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200": { $ref: "#/components/responses/File" }
        "206": { $ref: "#/components/responses/Range" }
        "304": { $ref: "#/components/responses/NotModified" }
        "401": { $ref: "#/components/responses/NoToken" }
        "404": { $ref: "#/components/responses/NotFound" }
        "416": { $ref: "#/components/responses/BadRange" }
        default: { $ref: "#/components/responses/Error" }
  /artifacts/:
    get:
      operationId: listOwners
      tags: [read]
      summary: List the owners, or search their artifacts
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/listingFormat"
      responses:
        "200": { $ref: "#/components/responses/Listing" }
        "401": { $ref: "#/components/responses/NoToken" }
        default: { $ref: "#/components/responses/Error" }
  /artifacts/{owner}/:
    parameters:
      - $ref: "#/components/parameters/owner"
    get:
      operationId: listArtifacts
      tags: [read]
      summary: List or search an owner's artifacts
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/listingFormat"
      responses:
        "200": { $ref: "#/components/responses/Listing" }
        "401": { $ref: "#/components/responses/NoToken" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/Error" }
  /artifacts/{owner}/{artifact}/:
    parameters:
      - $ref: "#/components/parameters/owner"
      - $ref: "#/components/parameters/artifact"
    get:
      operationId: listVersions
      tags: [read]
      summary: List the tags and the newest 1,000 versions, or search the latest
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/listingFormat"
      responses:
        "200": { $ref: "#/components/responses/Listing" }
        "401": { $ref: "#/components/responses/NoToken" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/Error" }
  /artifacts/{owner}/{artifact}/{version}/:
    parameters:
      - $ref: "#/components/parameters/owner"
      - $ref: "#/components/parameters/artifact"
      - $ref: "#/components/parameters/version"
    get:
      operationId: getVersion
      tags: [read]
      summary: List, search or download a version
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/folderFormat"
      responses:
        "200": { $ref: "#/components/responses/Folder" }
        "401": { $ref: "#/components/responses/NoToken" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/Error" }
  /artifacts/{owner}/{artifact}/{version}/{path}/:
    parameters:
      - $ref: "#/components/parameters/owner"
      - $ref: "#/components/parameters/artifact"
      - $ref: "#/components/parameters/version"
      - $ref: "#/components/parameters/path"
    get:
      operationId: getFolder
      tags: [read]
      summary: List, search or download a folder of a version
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/folderFormat"
      responses:
        "200": { $ref: "#/components/responses/Folder" }
        "401": { $ref: "#/components/responses/NoToken" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/Error" }
  /artifacts/{owner}/{artifact}/{version}/{path}:
    parameters:
      - $ref: "#/components/parameters/owner"
      - $ref: "#/components/parameters/artifact"
      - $ref: "#/components/parameters/version"
      - $ref: "#/components/parameters/path"
    get:
      operationId: getFile
      tags: [read]
      summary: Download a file of a version
      parameters:
        - $ref: "#/components/parameters/Range"
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200": { $ref: "#/components/responses/File" }
        "206": { $ref: "#/components/responses/Range" }
        "304": { $ref: "#/components/responses/NotModified" }
        "401": { $ref: "#/components/responses/NoToken" }
        "404": { $ref: "#/components/responses/NotFound" }
        "416": { $ref: "#/components/responses/BadRange" }
        default: { $ref: "#/components/responses/Error" }
  /links/{link}/files/{content}/{name}:
    parameters:
      - $ref: "#/components/parameters/link"
      - $ref: "#/components/parameters/content"
      - $ref: "#/components/parameters/name"
    get:
      operationId: getLinkedOffer
      tags: [links]
      summary: Download a linked offer
      security: []
      parameters:
        - $ref: "#/components/parameters/Range"
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200": { $ref: "#/components/responses/File" }
        "206": { $ref: "#/components/responses/Range" }
        "304": { $ref: "#/components/responses/NotModified" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        "416": { $ref: "#/components/responses/BadRange" }
        default: { $ref: "#/components/responses/Error" }
  /links/{link}/artifacts/{owner}/{artifact}/{version}/:
    parameters:
      - $ref: "#/components/parameters/link"
      - $ref: "#/components/parameters/owner"
      - $ref: "#/components/parameters/artifact"
      - $ref: "#/components/parameters/version"
    get:
      operationId: getLinkedVersion
      tags: [links]
      summary: List, search or download a linked version
      description: If the version is a single file, a request without parameters gets that file.
      security: []
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/folderFormat"
      responses:
        "200":
          description: The entries, the matches of a search, an archive, or the version's only file.
          content:
            application/json: { schema: { $ref: "#/components/schemas/Listing" } }
            application/x-tar: {}
            application/zip: {}
            text/html: {}
            "*/*": {}
        "403": { $ref: "#/components/responses/InvalidLink" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        default: { $ref: "#/components/responses/Error" }
  /links/{link}/artifacts/{owner}/{artifact}/{version}/{path}/:
    parameters:
      - $ref: "#/components/parameters/link"
      - $ref: "#/components/parameters/owner"
      - $ref: "#/components/parameters/artifact"
      - $ref: "#/components/parameters/version"
      - $ref: "#/components/parameters/path"
    get:
      operationId: getLinkedFolder
      tags: [links]
      summary: List, search or download a folder within a link
      security: []
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/folderFormat"
      responses:
        "200": { $ref: "#/components/responses/Folder" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        default: { $ref: "#/components/responses/Error" }
  /links/{link}/artifacts/{owner}/{artifact}/{version}/{path}:
    parameters:
      - $ref: "#/components/parameters/link"
      - $ref: "#/components/parameters/owner"
      - $ref: "#/components/parameters/artifact"
      - $ref: "#/components/parameters/version"
      - $ref: "#/components/parameters/path"
    get:
      operationId: getLinkedFile
      tags: [links]
      summary: Download a file within a link
      security: []
      parameters:
        - $ref: "#/components/parameters/Range"
        - $ref: "#/components/parameters/If-None-Match"
      responses:
        "200": { $ref: "#/components/responses/File" }
        "206": { $ref: "#/components/responses/Range" }
        "304": { $ref: "#/components/responses/NotModified" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        "416": { $ref: "#/components/responses/BadRange" }
        default: { $ref: "#/components/responses/Error" }
  /links/{link}/upload/:
    parameters:
      - $ref: "#/components/parameters/link"
    get:
      operationId: getUploadPage
      tags: [upload]
      summary: Get the upload page, or help as text
      security: []
      responses:
        "200": { $ref: "#/components/responses/UploadPage" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        default: { $ref: "#/components/responses/Error" }
    put:
      operationId: uploadUnnamed
      tags: [upload]
      summary: Upload a file under the name "upload"
      description: This is what `curl -T - URL` sends for a pipe.
      security: []
      requestBody: { $ref: "#/components/requestBodies/File" }
      responses:
        "201": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/BadUpload" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        "411": { $ref: "#/components/responses/NoLength" }
        "413": { $ref: "#/components/responses/OverLimit" }
        "429": { $ref: "#/components/responses/TooManyUploads" }
        "503": { $ref: "#/components/responses/FolderMissing" }
        "507": { $ref: "#/components/responses/DiskFull" }
        default: { $ref: "#/components/responses/Error" }
    post:
      operationId: createUpload
      tags: [upload, tus]
      summary: Upload a form's files, or start a resumable upload
      description: A form needs none of the headers. A tus client sends all three, and may send the first bytes.
      security: []
      parameters:
        - $ref: "#/components/parameters/Tus-Resumable-Optional"
        - $ref: "#/components/parameters/Upload-Length"
        - $ref: "#/components/parameters/Upload-Metadata"
      requestBody: { $ref: "#/components/requestBodies/FormOrFirstBytes" }
      responses:
        "201": { $ref: "#/components/responses/Created" }
        "400": { $ref: "#/components/responses/BadUpload" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "409": { $ref: "#/components/responses/Conflict" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        "412": { $ref: "#/components/responses/OtherTusVersion" }
        "413": { $ref: "#/components/responses/OverLimit" }
        "415": { $ref: "#/components/responses/OtherBodyType" }
        "429": { $ref: "#/components/responses/TooManyUploads" }
        "503": { $ref: "#/components/responses/FolderMissing" }
        "507": { $ref: "#/components/responses/DiskFull" }
        default: { $ref: "#/components/responses/Error" }
    options:
      operationId: getTusOptions
      tags: [tus]
      summary: Get the supported version and extensions
      security: []
      responses:
        "204": { $ref: "#/components/responses/TusOptions" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        default: { $ref: "#/components/responses/Error" }
  /links/{link}/upload/{path}:
    parameters:
      - $ref: "#/components/parameters/link"
      - $ref: "#/components/parameters/path"
    put:
      operationId: uploadFile
      tags: [upload]
      summary: Upload a file
      description: This is what `curl -T FILE URL` sends. A file is never replaced; a taken name gets a number.
      security: []
      requestBody: { $ref: "#/components/requestBodies/File" }
      responses:
        "201": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/BadUpload" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        "411": { $ref: "#/components/responses/NoLength" }
        "413": { $ref: "#/components/responses/OverLimit" }
        "429": { $ref: "#/components/responses/TooManyUploads" }
        "503": { $ref: "#/components/responses/FolderMissing" }
        "507": { $ref: "#/components/responses/DiskFull" }
        default: { $ref: "#/components/responses/Error" }
  /links/{link}/upload/.tus/{key}:
    parameters:
      - $ref: "#/components/parameters/link"
      - $ref: "#/components/parameters/key"
    head:
      operationId: getUploadOffset
      tags: [tus]
      summary: Ask where to resume
      security: []
      parameters:
        - $ref: "#/components/parameters/Tus-Resumable"
        - $ref: "#/components/parameters/Fileswarm-Instance"
        - $ref: "#/components/parameters/Fileswarm-Compare"
        - $ref: "#/components/parameters/Fileswarm-Paused"
      responses:
        "200": { $ref: "#/components/responses/Offset" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/Conflict" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        "412": { $ref: "#/components/responses/OtherTusVersion" }
        default: { $ref: "#/components/responses/Error" }
    patch:
      operationId: appendToUpload
      tags: [tus]
      summary: Send more bytes
      description: The file appears with its last byte.
      security: []
      parameters:
        - $ref: "#/components/parameters/Tus-Resumable"
        - $ref: "#/components/parameters/Upload-Offset"
        - $ref: "#/components/parameters/Fileswarm-Instance"
      requestBody: { $ref: "#/components/requestBodies/Bytes" }
      responses:
        "204": { $ref: "#/components/responses/Offset" }
        "400": { $ref: "#/components/responses/BadUpload" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/Conflict" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        "412": { $ref: "#/components/responses/OtherTusVersion" }
        "413": { $ref: "#/components/responses/OverLimit" }
        "415": { $ref: "#/components/responses/OtherBodyType" }
        "429": { $ref: "#/components/responses/TooManyUploads" }
        "503": { $ref: "#/components/responses/FolderMissing" }
        "507": { $ref: "#/components/responses/DiskFull" }
        default: { $ref: "#/components/responses/Error" }
    delete:
      operationId: cancelUpload
      tags: [tus]
      summary: Discard an unfinished upload
      security: []
      parameters:
        - $ref: "#/components/parameters/Tus-Resumable"
        - $ref: "#/components/parameters/Fileswarm-Instance"
      responses:
        "204": { $ref: "#/components/responses/Discarded" }
        "403": { $ref: "#/components/responses/InvalidLink" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/Conflict" }
        "410": { $ref: "#/components/responses/ExpiredLink" }
        "412": { $ref: "#/components/responses/OtherTusVersion" }
        default: { $ref: "#/components/responses/Error" }

components:
  securitySchemes:
    bearer: { type: http, scheme: bearer, description: "The token that `fileswarm gateway --print-token` prints." }
    basic: { type: http, scheme: basic, description: The token as the password of any user name. }

  parameters:
    file:
      name: file
      in: path
      required: true
      description: A name, a content id, or the first 8 or more digits of an id.
      schema: { type: string }
    content:
      name: content
      in: path
      required: true
      description: A content id, as in the tracker's offers.
      schema: { type: string }
    name:
      name: name
      in: path
      required: true
      description: The name, which also sets the media type.
      schema: { type: string }
    owner:
      name: owner
      in: path
      required: true
      description: The machine that owns the artifact.
      schema: { type: string }
    artifact:
      name: artifact
      in: path
      required: true
      description: The artifact's name.
      schema: { type: string }
    version:
      name: version
      in: path
      required: true
      description: A number such as `v7`, or a tag such as `latest`.
      schema: { type: string }
    path:
      name: path
      in: path
      required: true
      description: A relative path, whose slashes are not encoded.
      schema: { type: string }
    link:
      name: link
      in: path
      required: true
      description: The link's secret id.
      schema: { type: string }
    key:
      name: key
      in: path
      required: true
      description: The last segment of the upload's `Location`.
      schema: { type: string }
    q:
      name: q
      in: query
      description: Words to search for at any depth. Each must begin a word in the path, ignoring case and accents. `*.pdf` matches an extension. At most 500 matches are returned.
      schema: { type: string }
    listingFormat:
      name: format
      in: query
      description: Omit it for a page.
      schema: { type: string, enum: [json] }
    folderFormat:
      name: format
      in: query
      description: A listing as JSON, or the files as an archive. Omit it for a page.
      schema: { type: string, enum: [json, zip, tar] }
    Range:
      name: Range
      in: header
      description: One range, such as `bytes=100-`. A request with several gets the whole file.
      schema: { type: string }
    If-None-Match:
      name: If-None-Match
      in: header
      description: An ETag. The other conditional headers of HTTP work too.
      schema: { type: string }
    Tus-Resumable:
      name: Tus-Resumable
      in: header
      required: true
      description: The version of tus.
      schema: { type: string, enum: [1.0.0] }
    Tus-Resumable-Optional:
      name: Tus-Resumable
      in: header
      description: The version of tus. A form omits it.
      schema: { type: string, enum: [1.0.0] }
    Upload-Length:
      name: Upload-Length
      in: header
      description: The file's size in bytes.
      schema: { type: integer, format: int64, minimum: 0 }
    Upload-Metadata:
      name: Upload-Metadata
      in: header
      description: The word `filename`, a space, and the file's path in Base64. With a further pair `id`, a repeated request finds the same upload.
      schema: { type: string }
    Upload-Offset:
      name: Upload-Offset
      in: header
      required: true
      description: The number of bytes that the gateway has.
      schema: { type: integer, format: int64, minimum: 0 }
    Fileswarm-Instance:
      name: Fileswarm-Instance
      in: header
      description: The value from the upload's creation. The request gets 409 if the upload has been discarded and created again.
      schema: { type: string }
    Fileswarm-Compare:
      name: Fileswarm-Compare
      in: header
      description: A block and its SHA-256 in hex, as in `0-8388608 SHA256`. Blocks have 8 MiB, and the last ends at the upload's offset.
      schema: { type: string }
    Fileswarm-Paused:
      name: Fileswarm-Paused
      in: header
      description: Until its next PATCH, the upload is deleted as soon as another one needs its room.
      schema: { type: boolean }

  requestBodies:
    File:
      content: { "*/*": {} }
    Bytes:
      required: true
      content: { application/offset+octet-stream: {} }
    FormOrFirstBytes:
      content:
        application/offset+octet-stream: {}
        multipart/form-data:
          schema:
            type: object
            properties:
              file: { type: array, items: { type: string, format: binary } }

  responses:
    Listing:
      description: The entries, or the matches of a search.
      content:
        application/json: { schema: { $ref: "#/components/schemas/Listing" } }
        text/html: {}
    Folder:
      description: The entries, the matches of a search, or an archive.
      content:
        application/json: { schema: { $ref: "#/components/schemas/Listing" } }
        application/x-tar: {}
        application/zip: {}
        text/html: {}
    File:
      description: The verified bytes. If the swarm stalls, the gateway breaks the connection; resume with a range.
      headers:
        Content-Disposition: { required: true, schema: { type: string } }
        ETag: { required: true, schema: { type: string }, description: The root of the content id. }
      content: { "*/*": {} }
    Range:
      description: The requested bytes.
      headers:
        Content-Range: { required: true, schema: { type: string } }
      content: { "*/*": {} }
    NotModified:
      description: The client's copy is current.
    UploadPage:
      description: A page if `Accept` names `text/html`, otherwise text.
      content: { text/plain: {}, text/html: {} }
    Stored:
      description: The file is whole and durable. A link made with `--offer` also offers it.
      content: { text/plain: {}, text/html: {} }
    Created:
      description: The form's files are stored, or the resumable upload has started.
      headers:
        Location: { schema: { type: string, format: uri-reference }, description: Where a tus client continues. }
        Upload-Offset: { schema: { type: integer, format: int64 }, description: The bytes that a tus client has sent. }
        Fileswarm-Resumed: { schema: { type: boolean }, description: "Whether the upload had bytes or had finished, so that the body was not stored." }
        Fileswarm-Instance: { schema: { type: string }, description: Tells the upload from a discarded one at the same location. }
      content: { text/plain: {}, text/html: {} }
    TusOptions:
      description: What the gateway supports.
      headers:
        Tus-Extension: { required: true, schema: { type: string } }
        Tus-Max-Size: { required: true, schema: { type: integer, format: int64 } }
        Tus-Version: { required: true, schema: { type: string } }
    Offset:
      description: How many bytes the gateway has.
      headers:
        Tus-Resumable: { required: true, schema: { type: string } }
        Upload-Offset: { required: true, schema: { type: integer, format: int64 } }
        Upload-Length: { schema: { type: integer, format: int64 }, description: Only for HEAD. }
        Upload-Metadata: { schema: { type: string }, description: Only for HEAD. It repeats that of the creation. }
        Fileswarm-Equal: { schema: { type: boolean }, description: "Whether the compared block is equal, and a finished file is still in place." }
    Discarded:
      description: The bytes are deleted.
    Error:
      description: >-
        Text that says what to try, or a page if `Accept` names `text/html`. A read gets 400 for a malformed path, 403 for a foreign
        host name, 502 for an invalid signature, 503 without the tracker or a holder, and 507 if the cache's disk is full.
      headers:
        X-Error-Message: { required: true, schema: { type: string }, description: The same text in ASCII. }
      content: { text/plain: {}, text/html: {} }
    NoToken:
      $ref: "#/components/responses/Error"
      description: The token is missing or wrong.
    NotFound:
      $ref: "#/components/responses/Error"
      description: Nothing is there.
    Ambiguous:
      $ref: "#/components/responses/Error"
      description: Different files match. The text lists their ids.
    BadRange:
      $ref: "#/components/responses/Error"
      description: The range is outside the file.
    InvalidLink:
      $ref: "#/components/responses/Error"
      description: The link is unknown or revoked, or does not open this path.
    ExpiredLink:
      $ref: "#/components/responses/Error"
      description: The link has expired.
    BadUpload:
      $ref: "#/components/responses/Error"
      description: The name or the body is invalid.
    Conflict:
      $ref: "#/components/responses/Error"
      description: The tus offset is wrong, or the upload has already finished.
    NoLength:
      $ref: "#/components/responses/Error"
      description: The request has neither a length nor a chunked body.
    OtherBodyType:
      $ref: "#/components/responses/Error"
      description: The body has none of the listed types.
    OtherTusVersion:
      $ref: "#/components/responses/Error"
      description: The client does not speak tus 1.0.0.
    OverLimit:
      $ref: "#/components/responses/Error"
      description: The upload exceeds the link's limit on bytes or files.
    TooManyUploads:
      $ref: "#/components/responses/Error"
      description: Too many uploads run at once, or unfinished ones hold the room that this one needs. Try again later.
    FolderMissing:
      $ref: "#/components/responses/Error"
      description: The link's folder is missing.
    DiskFull:
      $ref: "#/components/responses/Error"
      description: The disk is full.

  schemas:
    Listing:
      type: object
      description: The fields `version`, `time` and `pushedBy` are absent above the versions.
      required: [complete, entries]
      properties:
        version: { type: integer, format: int64 }
        time: { type: string, format: date-time }
        pushedBy: { type: string }
        complete: { type: boolean, description: "False if a search has over 500 matches, or could not look into some artifact." }
        entries: { type: array, items: { $ref: "#/components/schemas/Entry" } }
    Entry:
      type: object
      required: [type, path]
      properties:
        type: { type: string, enum: [file, folder, link], description: A `link` is a symbolic link that leads to no file. }
        path: { type: string, description: The path from the requested folder. }
        href: { type: string, format: uri-reference, description: The path as a relative URL. Absent for a `link`. }
        size: { type: integer, format: int64, description: A file's bytes. }
        etag: { type: string, description: A file's ETag without quotes. Absent for the tracker's matches. }
        label: { type: string, description: "The name and short id, where different files are offered under one name." }
        target: { type: string, description: Where a `link` points. }
