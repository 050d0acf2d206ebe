package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.base.model.TextValues;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Refusal;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Type;
import java.net.ProtocolException;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The body of a long answer: parts, each a kind (one byte), a length (four bytes) and so many bytes.
 *
 * <p>Events and data come in any order; one result or one failure ends the answer. An answer that ends without is broken.
 */
final class StreamFormat {
    /** A missing number is 0: the page leaves out what it does not set, and another release's status may lack a field. */
    static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .addModule(TextValues.module())
            .build();

    static final String CONTENT_TYPE = "application/x-fileswarm-stream";

    /** Of each part of an answer. A table of a million files has as much. */
    static final int MAX_BYTES = 1 << 28;

    private static final int EVENT = 1;
    private static final int DATA = 2;
    private static final int RESULT = 3;
    private static final int FAILURE = 4;

    /** Receives the JSON of each event. */
    interface Events {
        void on(byte[] json) throws AgentException, IOException, InterruptedException;
    }

    /** A failure as it travels. */
    record Failure(
            AgentException.Kind kind,
            String code,
            String message,
            String advice,
            String path,
            Advice.Kind adviceKind,
            List<Advice.Command> commands,
            List<Finding> findings) {
        Failure {
            if (kind == null || message == null || advice == null || adviceKind == null || commands == null)
                throw new IllegalArgumentException("an incomplete error");
        }

        static Failure of(AgentException e) {
            Advice advice = e.advice();
            return new Failure(
                    e.kind(),
                    e.code(),
                    e.getMessage(),
                    advice.text(),
                    e.path(),
                    advice.kind(),
                    advice.commands(),
                    e instanceof Refusal refusal ? refusal.findings() : List.of());
        }

        AgentException toException() {
            if (findings != null && !findings.isEmpty())
                return new Refusal(message, new Advice(adviceKind, advice, commands), findings);
            return AgentException.relayed(kind, code, message, new Advice(adviceKind, advice, commands), path);
        }
    }

    /** Writes parts; safe to use from several threads. */
    static final class Writer {
        private final DataOutputStream out; // guarded by this

        Writer(OutputStream out) {
            this.out = new DataOutputStream(out);
        }

        void event(Object event) throws IOException {
            part(EVENT, JSON.writeValueAsBytes(event));
        }

        void result(Object result) throws IOException {
            part(RESULT, JSON.writeValueAsBytes(result));
        }

        void failure(AgentException failure) throws IOException {
            part(FAILURE, JSON.writeValueAsBytes(Failure.of(failure)));
        }

        /** A stream whose writes become data parts. */
        OutputStream data() {
            return new OutputStream() {
                @Override
                public void write(int value) throws IOException {
                    part(DATA, new byte[] {(byte) value});
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    part(DATA, bytes, offset, length);
                }
            };
        }

        private void part(int kind, byte[] bytes) throws IOException {
            part(kind, bytes, 0, bytes.length);
        }

        private synchronized void part(int kind, byte[] bytes, int offset, int length) throws IOException {
            out.writeByte(kind);
            out.writeInt(length);
            out.write(bytes, offset, length);
            out.flush();
        }
    }

    /**
     * Reads a whole answer.
     *
     * @param data where data parts go; null where none are expected
     */
    static Object read(DataInputStream in, Type resultType, Events events, OutputStream data)
            throws IOException, AgentException, InterruptedException {
        try {
            return readParts(in, resultType, events, data);
        } catch (JacksonException e) {
            throw otherVersion(e.getOriginalMessage());
        }
    }

    /** The agent has run since before an update, or after it was taken back. @param what went wrong */
    static AgentException otherVersion(String what) {
        return ErrorCode.OTHER_VERSION.exception(
                "the running agent is of another version (" + what + ")", restartAdvice());
    }

    static Advice restartAdvice() {
        return Advice.toRepeat("restart it and repeat the command: \"")
                .command("service restart")
                .and("\" for a service, otherwise \"")
                .command("stop")
                .and("\"");
    }

    private static Object readParts(DataInputStream in, Type resultType, Events events, OutputStream data)
            throws IOException, AgentException, InterruptedException {
        while (true) {
            int kind;
            byte[] bytes;
            try {
                kind = in.readUnsignedByte();
                int length = in.readInt();
                if (length < 0 || length > MAX_BYTES) {
                    throw new ProtocolException("a part of " + length + " bytes from the local agent");
                }
                bytes = in.readNBytes(length);
                if (bytes.length < length) throw new EOFException();
            } catch (ProtocolException e) {
                throw e;
            } catch (IOException e) {
                throw new AgentEndedException("the agent exited before it answered; see its log", e);
            }
            switch (kind) {
                case EVENT -> events.on(bytes);
                case DATA -> {
                    if (data == null) throw new IOException("unexpected data from the local agent");
                    data.write(bytes);
                }
                case RESULT -> {
                    return resultType == void.class ? null : JSON.readValue(bytes, JSON.constructType(resultType));
                }
                case FAILURE -> throw JSON.readValue(bytes, Failure.class).toException();
                default -> throw otherVersion("a part of unknown kind " + kind);
            }
        }
    }

    private StreamFormat() {}
}
