package dev.troupe.storage.copies;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WireTest {
    @Test
    void readsAllFieldsOfAQuestion() {
        Wire.Question question = new Wire.Question(1, 2, true, 3, 4, "standby", Map.of("other", 5L));
        ByteBuffer bytes = ByteBuffer.wrap(question.bytes());

        assertThat(bytes.get()).isEqualTo(Wire.OFFER);
        assertThat(Wire.Question.of(bytes)).isEqualTo(question);
    }

    @Test
    void thePauseOfAnOfferIsNoBlock() {
        Wire.Offer offer = new Wire.Offer(1, 2, true, BitSet.valueOf(new long[] {0b1101}), 30);

        assertThat(Wire.Offer.of(offer.bytes())).isEqualTo(offer);
    }
}
