package com.example.stock;

import com.example.stock.StockCommand.Deliver;
import com.example.stock.StockCommand.Discontinue;
import com.example.stock.StockCommand.Take;
import io.quorate.testkit.submit.StateMachineCheck;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StockTest {

    @Test
    void isDeterministicAndItsSnapshotsAreComplete() {
        StateMachineCheck.of(Stock::new, StockTest::draw).check(1, 1);
    }

    private static StockCommand<?> draw(Random random) {
        String article = "article-" + random.nextInt(20);
        return switch (random.nextInt(4)) {
            case 0 -> new Take(article, 1 + random.nextInt(5));
            case 1 -> new Deliver(article, random.nextInt(10), null);
            case 2 -> new Deliver(article, random.nextInt(10), "shelf-" + random.nextInt(3));
            default -> new Discontinue(article);
        };
    }
}
