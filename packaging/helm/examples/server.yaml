# A stand-in for your model server, which the other examples run.
apiVersion: v1
kind: ConfigMap
metadata:
  name: example-server
data:
  server.py: |
    """Serves the config.json of the model in the given folder. Imitates SGLang's route for loading another."""
    import json, pathlib, signal, sys, threading
    from http.server import BaseHTTPRequestHandler, HTTPServer

    def load(folder):
        return json.loads(pathlib.Path(folder, "config.json").read_text())

    class Handler(BaseHTTPRequestHandler):
        error_content_type, error_message_format = "text/plain", "%(explain)s\n"
        config = load(sys.argv[1])

        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps(Handler.config).encode())

        def do_POST(self):
            request = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            if self.path != "/update_weights_from_disk":
                return self.send_error(404)
            try:
                Handler.config = load(json.loads(request)["model_path"])
            except (OSError, ValueError) as error:
                self.send_error(400, explain=str(error))
            else:
                self.do_GET()

    server = HTTPServer(("", 8000), Handler)
    # Finishes the open request before it exits.
    signal.signal(signal.SIGTERM, lambda *_: threading.Thread(target=server.shutdown).start())
    server.serve_forever()
