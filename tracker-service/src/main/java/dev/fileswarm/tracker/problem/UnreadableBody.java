package dev.fileswarm.tracker.problem;

import dev.fileswarm.protocol.InvalidValue;
import java.net.SocketTimeoutException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.coyote.BadRequestException;
import org.springframework.http.converter.HttpMessageNotReadableException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** Says what is wrong with a body that cannot be read, in the sender's terms and not in those of Java. */
final class UnreadableBody {
    private UnreadableBody() {}

    static ProblemException classify(HttpMessageNotReadableException unreadable) {
        // What reading itself ran into, wherever it stands in the chain, comes before what the parser made of it.
        for (Throwable cause = unreadable; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProblemException
                    || cause instanceof InvalidValue
                    || cause instanceof SocketTimeoutException
                    || cause instanceof BadRequestException) return Classifier.classify(cause);
        }
        return unreadable.getCause() instanceof JacksonException failure
                ? classify(failure)
                : malformed("This operation requires a JSON body.");
    }

    private static ProblemException classify(JacksonException failure) {
        return switch (failure) {
            case UnrecognizedPropertyException unknown -> unknownField(path(unknown), unknown.getKnownPropertyIds());
            case InputCoercionException outOfRange -> wrong(path(outOfRange), "must be an integer within range");
            case StreamReadException twice
            when StrictJson.isDuplicate(twice) -> wrong(StrictJson.duplicated(twice), "appears more than once");
            case StreamReadException broken ->
                malformed("The body is not valid JSON (line "
                        + broken.getLocation().getLineNr() + ", column "
                        + broken.getLocation().getColumnNr() + ").");
            case MismatchedInputException mismatch
            when mismatch.getPath().isEmpty() -> malformed("The body must be a JSON object.");
            case MismatchedInputException mismatch
            when StrictJson.isMissing(mismatch) -> Classifier.notAllowed(path(mismatch), "must not be null");
            case MismatchedInputException mismatch ->
                wrong(path(mismatch), "must be " + json(mismatch.getTargetType()));
            default -> malformed("The body is invalid at " + path(failure) + ".");
        };
    }

    static ProblemException unknownField(String field, Collection<Object> fields) {
        List<String> known = fields.stream().map(Object::toString).sorted().toList();

        return new ProblemException(
                ErrorCode.UNKNOWN_FIELD,
                "Unknown field '" + field + "'. Valid fields: " + String.join(", ", known) + ".",
                List.of(new FieldProblem(field, "is not a known field")));
    }

    private static ProblemException wrong(String field, String message) {
        return new ProblemException(
                ErrorCode.MALFORMED_REQUEST, field + " " + message + ".", List.of(new FieldProblem(field, message)));
    }

    private static String json(Class<?> type) {
        if (type == null) return "a value of another type";
        if (type.isEnum())
            return Stream.of(type.getEnumConstants()).map(Object::toString).collect(Collectors.joining(" or "));
        if (type == Boolean.class || type == boolean.class) return "true or false";
        if (type == Integer.class || type == Long.class || type.isPrimitive()) return "an integer within range";
        if (type == String.class) return "a string";
        if (Iterable.class.isAssignableFrom(type) || type.isArray()) return "an array";
        return "an object";
    }

    private static String path(JacksonException failure) {
        StringBuilder path = new StringBuilder();
        for (JacksonException.Reference step : failure.getPath()) {
            if (step.getPropertyName() == null)
                path.append('[').append(step.getIndex()).append(']');
            else path.append(path.isEmpty() ? "" : ".").append(step.getPropertyName());
        }
        return path.isEmpty() ? "the top level" : path.toString();
    }

    private static ProblemException malformed(String detail) {
        return new ProblemException(ErrorCode.MALFORMED_REQUEST, detail);
    }
}
