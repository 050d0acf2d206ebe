package dev.fileswarm.tracker.contract;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.gateway.Gateway;
import dev.fileswarm.tracker.problem.ErrorCode;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.info.License;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** What stands at the top of the contract, and how the tracker's own values look in it. */
@Configuration(proxyBeanMethods = false)
class ContractConfiguration implements WebMvcConfigurer {
    static final String BEARER = "token";

    private static final String DESCRIPTION = """
            The tracker records which machines (*peers* in this API) are online and which files they share. \
            File data moves directly between their agents.

            <details><summary>Tokens and formats</summary>

            After a registration, the tracker's Swagger UI sends the response's `token`. To use another token, press Authorize. \
            Other clients send `Authorization: Bearer TOKEN`.

            Bodies are JSON, times are ISO 8601 in UTC, and binary values are base64url without padding. \
            Integers have no decimal point or exponent. Unknown fields and parameters are rejected. \
            Writes are safe to retry. Lists are paged: pass a page's `next` as `after`.

            </details>
            <details><summary>Downloads, uploads and folders</summary>

            To download and upload, use a gateway, which has [its own contract](/openapi/gateway.yaml). GATEWAY

            `GET /api/v1/paths`, in the section *paths*, searches inside pushed folders.

            </details>
            <details><summary>Errors that all operations share</summary>

            Errors are RFC 9457 problems with a stable `code`. Those about a token, a body or a parameter apply wherever one is read.

            SHARED_ERRORS

            </details>""";

    static {
        SpringDocUtils.getConfig()
                .replaceWithSchema(PeerName.class, new StringSchema().description("A peer name (case-insensitive)."))
                .replaceWithSchema(
                        ContentId.class,
                        new StringSchema()
                                .description(
                                        "A content id: ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT. SIZE is below 2^53. A"
                                                + " suffix must give a non-standard layout of at most 65,536 non-empty chunks."
                                                + " `fileswarm id FILE` prints it."));
    }

    /** Tools look for the contract at springdoc's default paths. */
    @Override
    public void addViewControllers(ViewControllerRegistry registry) {
        registry.addViewController("/v3/api-docs").setViewName("forward:/openapi");
        registry.addViewController("/v3/api-docs.yaml").setViewName("forward:/openapi.yaml");
    }

    @Bean
    OpenAPI contract(Gateway gateway) {
        String whereItIs = gateway.url()
                .map(url -> "This tracker's gateway is <" + url + "/>.")
                .orElse("`fileswarm gateway` runs one, and the tracker's `--gateway-url` names it here.");
        String sharedErrors = Failures.shared().stream()
                .map(code -> "- " + code.status().value() + " `" + code.code() + "`: " + code.title())
                .collect(Collectors.joining("\n"));
        return new OpenAPI()
                .info(new Info()
                        .title("Fileswarm tracker")
                        .version("1")
                        .description(DESCRIPTION
                                .replace("SHARED_ERRORS", sharedErrors)
                                .replace("GATEWAY", whereItIs))
                        .extensions(Map.of(
                                "x-shared-errors",
                                Failures.shared().stream().map(ErrorCode::code).toList()))
                        .license(new License().name("Apache-2.0").identifier("Apache-2.0")))
                .servers(List.of(new Server().url("/").description("This tracker")))
                .components(new Components()
                        .addSecuritySchemes(
                                BEARER,
                                new SecurityScheme()
                                        .type(SecurityScheme.Type.HTTP)
                                        .scheme("bearer")
                                        .description("A session token or the operator token.")))
                .addSecurityItem(new SecurityRequirement().addList(BEARER));
    }
}
