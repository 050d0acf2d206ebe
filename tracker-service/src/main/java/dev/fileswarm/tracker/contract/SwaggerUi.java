package dev.fileswarm.tracker.contract;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.springdoc.webmvc.ui.SwaggerIndexTransformer;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.resource.ResourceTransformerChain;
import org.springframework.web.servlet.resource.TransformedResource;

/** Replaces Swagger UI's start-up script, because springdoc's settings cannot open one section, order its operations or shorten them. */
@NullMarked
@Component
class SwaggerUi implements SwaggerIndexTransformer {
    private static final String INITIALIZER = "swagger-initializer.js";

    @Override
    public Resource transform(HttpServletRequest request, Resource resource, ResourceTransformerChain chain)
            throws IOException {
        if (!INITIALIZER.equals(resource.getFilename())) return resource;
        Resource own = new ClassPathResource("/contract/" + INITIALIZER, SwaggerUi.class);
        return new TransformedResource(resource, own.getContentAsByteArray());
    }
}
