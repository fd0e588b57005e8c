package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseLeasesRequest;
import io.quorate.kv.etcd.v3.LeaseStatus;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveRequest;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import io.quorate.kv.program.Work;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times of leases, and leases with very many keys. */
@Tag("slow")
class LeaseTest {

    private final VirtualNode node = new VirtualNode();

    private LeaseTimeToLiveResponse inspect(long id) {
        return node.await(node.store.leaseTimeToLive(
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build(),
                EtcdStore.PATIENT,
                SpooledReply.NONE));
    }

    private long renew(long id) {
        return node.await(node.store.leaseKeepAlive(
                        LeaseKeepAliveRequest.newBuilder().setID(id).build(), EtcdStore.PATIENT))
                .getTTL();
    }

    @Test
    void timeToLiveHasBounds() {
        assertThat(inspect(node.grant(-5)).getGrantedTTL()).isEqualTo(2);
        assertThat(inspect(node.grant(9_000_000_000L)).getTTL()).isEqualTo(9_000_000_000L);
        assertThatThrownBy(() -> node.grant(9_000_000_001L)).hasMessage("etcdserver: too large lease TTL");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 30, 200})
    void leaseEndsOnTimeAfterItsLastRenewal(int seconds) {
        node.grant(3_600);
        long id = node.grant(seconds);
        node.pass(Duration.ofSeconds(1));
        assertThat(renew(id)).isEqualTo(seconds);

        node.pass(Duration.ofSeconds(seconds).minusMillis(100));
        assertThat(inspect(id).getTTL()).isZero();
        node.pass(Duration.ofMillis(200));
        assertThat(inspect(id).getTTL()).isEqualTo(-1);
        assertThat(renew(id)).isZero();
    }

    @Test
    void longOutageGivesEachLeaseItsTimeAgainUpToTenSeconds() {
        long brief = node.grant(4);
        long medium = node.grant(60);
        long lasting = node.grant(3_600);

        node.jump(Duration.ofSeconds(100));

        assertThat(Stream.of(brief, medium, lasting).map(id -> inspect(id).getTTL()))
                .containsExactly(4L, 10L, 3_500L);
        node.pass(Duration.ofSeconds(11));
        assertThat(node.store.counts().leases()).isEqualTo(1);
    }

    @Test
    void recurringStallsDoNotKeepALeaseAlive() {
        long id = node.grant(30);
        for (int i = 0; i < 4; i++) {
            node.jump(Duration.ofMillis(1_600));
            node.pass(Duration.ofMillis(7_400));
        }

        assertThat(inspect(id).getTTL()).isEqualTo(-1);
    }

    @Test
    void stallDoesNotShortenTheGraceOfAnOutage() {
        long id = node.grant(20);
        node.jump(Duration.ofSeconds(100));
        node.jump(Duration.ofSeconds(2));

        assertThat(inspect(id).getTTL()).isEqualTo(8);
    }

    /** The outage begins just before a renewal, and the client waits a whole period after it. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5, 15, 30})
    void leaseThatIsRenewedAfterAThirdOfItsTimeSurvivesAnyOutage(int seconds) {
        long id = node.grant(seconds);
        Duration period = Duration.ofMillis(seconds * 1_000L / 3 - 10);
        for (long millis = 300; millis < 40_000; millis += millis / 8) {
            node.pass(period);
            node.jump(Duration.ofMillis(millis));
            node.pass(period);
            assertThat(renew(id)).as("after %d ms", millis).isEqualTo(seconds);
        }
    }

    @Test
    void outageThatEndsJustBeforeADeadlineIsNoticedToo() {
        long id = node.grant(10);
        node.jump(Duration.ofMillis(9_900));

        assertThat(inspect(id).getTTL()).isEqualTo(10);
    }

    @Test
    void leaseWithVeryManyKeysExpiresInBoundedStepsAndOneRevision() {
        long id = node.grant(5);
        node.fill("k/", 30_000, "v", id);
        long revision = node.store.header().getRevision();
        assertThat(inspect(id).getKeysList()).hasSize(30_000).doesNotHaveDuplicates();
        node.callStepsMax = 0;

        node.pass(Duration.ofSeconds(6));

        assertThat(node.count("k/")).isZero();
        assertThat(node.store.header().getRevision()).isEqualTo(revision + 1);
        assertThat(node.callStepsMax).isLessThan(Work.CALL_STEPS_MAX / 32);
    }

    @Test
    void manyLeasesAreRenewedInFewCallsListedWholeAndLeaveNoRows() {
        node.grant(2);
        node.pass(Duration.ofSeconds(3));
        long rows = node.rows();
        List<Long> ids = LongStream.rangeClosed(-10_000, 10_000)
                .filter(id -> id != 0)
                .boxed()
                .toList();
        ids.forEach(id -> node.store.leaseGrant(
                LeaseGrantRequest.newBuilder().setID(id).setTTL(5).build(), EtcdStore.PATIENT));
        node.pass(Duration.ofSeconds(4));
        node.writeCalls = 0;

        ids.forEach(id -> node.store.leaseKeepAlive(
                LeaseKeepAliveRequest.newBuilder().setID(id).build(), EtcdStore.PATIENT));
        node.pass(Duration.ofSeconds(4));

        assertThat(node.writeCalls).isLessThan(20);
        assertThat(node
                        .await(node.store.leaseLeases(
                                LeaseLeasesRequest.getDefaultInstance(), EtcdStore.PATIENT, SpooledReply.NONE))
                        .getLeasesList()
                        .stream()
                        .map(LeaseStatus::getID)
                        .sorted()
                        .toList())
                .isEqualTo(ids);
        node.pass(Duration.ofSeconds(2));
        assertThat(node.rows()).isEqualTo(rows);
        assertThat(node.driver.store().programs().wakeTimes()).isEmpty();
    }
}
