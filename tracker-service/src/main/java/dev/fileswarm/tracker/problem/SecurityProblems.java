package dev.fileswarm.tracker.problem;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.http.HttpHeaders;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.InsufficientAuthenticationException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.NoHandlerFoundException;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Answers what Spring Security refuses, through the same advice as everything else. */
@Component
public class SecurityProblems implements AuthenticationEntryPoint, AccessDeniedHandler {
    private final HandlerExceptionResolver problems;
    private final RequestMappingHandlerMapping paths;

    SecurityProblems(
            @Qualifier("handlerExceptionResolver") HandlerExceptionResolver problems,
            @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping paths) {
        this.problems = problems;
        this.paths = paths;
    }

    @Override
    public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException failure) {
        boolean isStranger = failure instanceof InsufficientAuthenticationException;
        problems.resolveException(request, response, null, isStranger ? strangers(request) : failure);
    }

    /** A stranger at a path that does not exist is better told so than sent away for a token. */
    private Exception strangers(HttpServletRequest request) {
        try {
            return paths.getHandler(request) == null
                    ? new NoHandlerFoundException(request.getMethod(), request.getRequestURI(), HttpHeaders.EMPTY)
                    : notSignedIn(request);
        } catch (Exception mismatch) {
            return mismatch;
        }
    }

    /** A password, or a token without the word before it, is nothing that was looked at. */
    private static ProblemException notSignedIn(HttpServletRequest request) {
        return request.getHeader(HttpHeaders.AUTHORIZATION) == null
                ? ProblemException.notSignedIn()
                : new ProblemException(
                        ErrorCode.NOT_SIGNED_IN,
                        "Only bearer tokens are supported. Sign in, and send the token as 'Authorization: Bearer"
                                + " TOKEN'.");
    }

    /** For filters, whose exceptions nobody catches on the port of health and metrics. */
    public void answer(HttpServletRequest request, HttpServletResponse response, ProblemException problem) {
        problems.resolveException(request, response, null, problem);
    }

    @Override
    public void handle(HttpServletRequest request, HttpServletResponse response, AccessDeniedException failure) {
        problems.resolveException(request, response, null, failure);
    }
}
