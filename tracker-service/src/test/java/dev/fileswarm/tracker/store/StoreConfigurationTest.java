package dev.fileswarm.tracker.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StoreConfigurationTest {
    @Test
    void no_uri_has_trackers_read_what_is_old_or_write_what_may_be_lost() {
        MongoClientSettings.Builder settings = MongoClientSettings.builder()
                .applyConnectionString(new ConnectionString(
                        "mongodb://db/?readPreference=secondaryPreferred&w=1&wtimeoutMS=7000&readConcernLevel=local"));
        new StoreConfiguration().durableWrites().customize(settings);
        assertThat(settings.build().getReadPreference()).isEqualTo(ReadPreference.primary());
        assertThat(settings.build().getReadConcern()).isEqualTo(ReadConcern.MAJORITY);
        assertThat(settings.build().getWriteConcern())
                .isEqualTo(WriteConcern.MAJORITY.withJournal(true).withWTimeout(7, TimeUnit.SECONDS));
    }
}
