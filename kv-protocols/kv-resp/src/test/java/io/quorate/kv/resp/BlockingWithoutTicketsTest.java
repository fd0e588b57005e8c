package io.quorate.kv.resp;

/** The same behaviour while the cluster runs a version of the program that stores no tickets. */
class BlockingWithoutTicketsTest extends BlockingTest {

    @Override
    int version() {
        return 3;
    }
}
