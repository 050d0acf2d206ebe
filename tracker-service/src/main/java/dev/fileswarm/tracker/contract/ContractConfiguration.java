package dev.fileswarm.tracker.contract;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.info.License;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import java.util.List;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What stands at the top of the contract, and how the tracker's own values look in it. */
@Configuration(proxyBeanMethods = false)
class ContractConfiguration {
    static final String BEARER = "token";

    static {
        SpringDocUtils.getConfig()
                .replaceWithSchema(PeerName.class, new StringSchema().description("A peer name (case-insensitive)."))
                .replaceWithSchema(
                        ContentId.class,
                        new StringSchema()
                                .description(
                                        "A content id: ROOT-SIZE, ROOT-SIZE-cBYTES or ROOT-SIZE-nCOUNT. SIZE is below 2^53. A"
                                                + " suffix must give a non-standard layout of at most 65,536 non-empty chunks."));
    }

    @Bean
    OpenAPI contract() {
        return new OpenAPI()
                .info(new Info()
                        .title("Fileswarm tracker")
                        .version("1")
                        .description(
                                "The tracker records which peers are online and which files they share. File data moves"
                                        + " directly between peers.\n\nBodies are JSON, times are ISO 8601 in UTC, and binary"
                                        + " values are base64url without padding. Integers have no decimal point or exponent."
                                        + " Unknown fields and parameters are rejected. Errors are RFC 9457 problems with a stable"
                                        + " `code`. Writes are safe to retry. Lists are paged: pass a page's `next` as"
                                        + " `after`.\n\nTo try the API here, register a name without a key (`POST /api/v1/peers`),"
                                        + " select Authorize, and paste the token from the response.")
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
