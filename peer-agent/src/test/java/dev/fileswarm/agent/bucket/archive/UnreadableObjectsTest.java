package dev.fileswarm.agent.bucket.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.bucket.s3.ObjectStore.Storage;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An object that is cold or refused counts as absent, for its own versions only. */
class UnreadableObjectsTest extends ArchiveScenario {
    @ParameterizedTest
    @CsvSource({"COLD,false,1", "COLD,true,1", "UNKNOWN,false,1", "UNKNOWN,true,0", "WARM,true,0"})
    void a_new_version_shares_only_objects_that_stay_readable(Storage listedAs, boolean isReadable, int uploads)
            throws Exception {
        store.transition(archived("shared").bodyKey(), listedAs, isReadable);
        first.requests.reset();

        TestVersion next = archived("shared");

        assertThat(first.serve(next)).isEqualTo("shared");
        assertThat(first.requests.matching("write " + next.bodyKey())).hasSize(uploads);
    }

    @ParameterizedTest
    @ValueSource(strings = {".*/objects/.*-3", ".*/objects/.*", ".*/versions/.*", ".*"})
    void a_cold_version_is_not_archived_until_it_is_restored(String keys) throws Exception {
        TestVersion old = archived("old");
        first.clean(old.tag("latest", 1));
        clock.advance(Duration.ofDays(90));
        store.transition(keys, Storage.COLD, false);

        TestVersion fresh = push("fresh");
        assertThat(second.archive(fresh)).isTrue();
        second.bucket.saveTags(List.of(fresh.tag("latest", 2)));
        first.audit();
        for (TestArchive archive : List.of(first, second)) {
            assertThatThrownBy(() -> archive.bucket.require(old.version())).hasMessageContaining("cold storage");
            assertThat(archive.serve(fresh)).isEqualTo("fresh");
        }

        store.transition(keys, Storage.COLD, true);
        second.audit();
        assertThat(second.has(old)).isTrue();
        assertThat(second.serve(old)).isEqualTo("old");
    }

    @Test
    void a_record_is_served_and_counted_only_once_its_signature_is_verified() throws Exception {
        TestVersion doubtful = archived("doubtful");
        TestVersion good = archived("good");
        second.refused.add(doubtful.signed().number());

        second.bucket.refresh();

        assertThat(second.serve(good)).isEqualTo("good");
        assertThatThrownBy(() -> second.serve(doubtful)).isInstanceOf(NoSuchElementException.class);
        assertThatThrownBy(() -> second.bucket.require(doubtful.version())).hasMessageContaining("signature");

        second.refused.clear();
        second.bucket.refresh();
        assertThat(second.has(doubtful)).isTrue();
        assertThat(second.serve(doubtful)).isEqualTo("doubtful");
    }

    @Test
    void a_read_of_a_cold_version_leaves_the_others_online() throws Exception {
        TestVersion old = archived("old");
        TestVersion fresh = archived("fresh");
        store.transition(old.bodyKey(), Storage.UNKNOWN, false);

        assertThatThrownBy(() -> first.serve(old)).isInstanceOf(IOException.class);
        first.bucket.refresh();

        assertThat(first.has(old)).isFalse();
        assertThat(first.serve(fresh)).isEqualTo("fresh");
        assertThat(store.list(TestArchive.MODEL.resolve("damaged"))).isEmpty();
        assertThat(first.archive(old)).isTrue();
        assertThat(first.serve(old)).isEqualTo("old");
    }

    @ParameterizedTest
    @EnumSource(names = {"BUCKET_DENIED", "BUCKET_UNAVAILABLE", "BUCKET_UNSUPPORTED"})
    void a_refused_object_takes_only_its_version_offline_and_only_meanwhile(ErrorCode code) throws Exception {
        TestVersion old = archived("old");
        TestVersion fresh = archived("fresh");
        first.requests.refuse("read " + old.bodyKey(), code);

        assertThatThrownBy(() -> first.serve(old)).isInstanceOf(IOException.class);
        first.bucket.refresh();
        assertThat(first.bucket.damageOf(old.version()).map(AgentException::code))
                .contains(code.text());
        assertThat(first.serve(fresh)).isEqualTo("fresh");

        first.requests.reset();
        first.bucket.refresh();
        assertThat(first.serve(old)).isEqualTo("old");
    }

    @ParameterizedTest
    @ValueSource(strings = {".*/objects/.*", ".*/versions/.*", ".*/tags/.*"})
    void cleaning_deletes_nothing_while_it_cannot_read_what_is_needed(String keys) throws Exception {
        first.clean(archived("old").tag("stable", 1));
        clock.advance(Duration.ofDays(90));
        store.transition(keys, Storage.COLD, false);
        TestVersion fresh = push("fresh");
        second.archive(fresh);

        assertThatThrownBy(() -> second.clean(fresh.tag("latest", 2))).hasMessageContaining("cold storage");
        assertThat(second.requests.matching("delete .*")).isEmpty();
    }

    @Test
    void a_repair_spares_a_cold_record_that_may_be_another_clusters() throws Exception {
        BucketPath foreign = TestArchive.MODEL.resolve("versions/v1-0123456789abcdef.json");
        store.write(foreign, "{}");
        store.transition(foreign.key(), Storage.COLD, false);

        archived("own");

        assertThat(store.find(foreign)).isPresent();
    }
}
