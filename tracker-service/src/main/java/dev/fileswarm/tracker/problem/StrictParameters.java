package dev.fileswarm.tracker.problem;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Method;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Refuses parameters that an operation does not have, which are misspelt as a rule, those that are there twice, of which each
 * program on the way may take another, and those in another form: the answer would be about something else than was meant.
 */
@Component
class StrictParameters implements HandlerInterceptor, WebMvcConfigurer {
    private static final int MAX_SHOWN = 60;

    private final Map<Method, SortedMap<String, ParameterForm>> known = new ConcurrentHashMap<>();

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/api/**");
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        String query = request.getQueryString();
        if (query == null || query.isEmpty() || !(handler instanceof HandlerMethod method) || !isOurs(method))
            return true;
        SortedMap<String, ParameterForm> parameters =
                known.computeIfAbsent(method.getMethod(), key -> parameters(method));
        Set<String> seen = new TreeSet<>();
        for (String part : query.split("&")) {
            if (part.isEmpty()) continue;
            String name = decoded(part.split("=", 2)[0]);
            if (!parameters.containsKey(name)) throw unknown(name, parameters.keySet());
            if (!seen.add(name) && !parameters.get(name).isList()) throw twice(name);
        }
        for (String name : seen) {
            ParameterForm form = parameters.get(name);
            if (!Stream.of(request.getParameterValues(name)).allMatch(form::fits)) throw form.refusal(name);
        }
        return true;
    }

    /** Spring itself answers OPTIONS, and where there is nothing. */
    private static boolean isOurs(HandlerMethod method) {
        return method.getBeanType().getPackageName().startsWith("dev.fileswarm.");
    }

    private static SortedMap<String, ParameterForm> parameters(HandlerMethod method) {
        SortedMap<String, ParameterForm> parameters = new TreeMap<>();
        for (MethodParameter parameter : method.getMethodParameters()) {
            RequestParam declared = parameter.getParameterAnnotation(RequestParam.class);
            if (declared == null) continue;
            String name = declared.name().isEmpty() ? parameter.getParameter().getName() : declared.name();
            parameters.put(name, ParameterForm.of(parameter));
        }
        return parameters;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(
                    ErrorCode.MALFORMED_REQUEST, "The query string is not correctly percent-encoded.", List.of());
        }
    }

    private static ProblemException twice(String name) {
        return new ProblemException(
                ErrorCode.MALFORMED_REQUEST,
                "Duplicate parameter '" + name + "'. Send it only once.",
                List.of(new FieldProblem(name, "appears more than once")));
    }

    private static ProblemException unknown(String name, Set<String> names) {
        String shown = name.length() <= MAX_SHOWN ? name : name.substring(0, MAX_SHOWN) + "...";
        String all = names.isEmpty()
                ? "This operation takes no query parameters."
                : "Valid parameters: " + String.join(", ", names) + ".";
        return new ProblemException(
                ErrorCode.UNKNOWN_PARAMETER,
                "Unknown parameter '" + shown + "'. " + all,
                List.of(new FieldProblem(shown, "is not a known parameter")));
    }
}
