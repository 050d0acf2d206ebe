package dev.fileswarm.agent.cli.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ChartSettingsTest {
    @Test
    void the_helm_chart_allows_every_setting_but_the_subscriptions_that_it_writes_itself() {
        JsonNode schema = JsonMapper.shared().readTree(Path.of("../packaging/helm/fileswarm/values.schema.json"));

        assertThat(schema.at("/definitions/settings/propertyNames/enum").values())
                .map(JsonNode::asString)
                .containsExactlyElementsOf(Config.KEYS.stream()
                        .filter(key -> !key.equals(ConfiguredSubscriptions.KEY))
                        .toList());
    }
}
