package dev.troupe.expression.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFormatsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uri       | https://example.com/a?b=c | example.com
            uri       | /path                     | a b
            email     | Ann <ann@example.com>     | ann
            hostname  | somewhere.com             | -a.com
            ipv4      | 010.1.2.3                 | 1.2.3.256
            ipv6      | 2001:db8::1               | 1.2.3.4
            cidr      | 10.0.0.0/8                | 10.0.0.0/33
            mac       | 01:02:03:04:05:06         | 01:02:03:04:05
            uuid      | a8098c1a-f86e-11da-bd1a-00112444be1e | a8098c1a
            uuid4     | 025b0d74-00a2-4048-bf57-227c5111bb34 | a8098c1a-f86e-11da-bd1a-00112444be1e
            isbn      | 978-0321751041            | 978-0321751042
            isbn10    | 0321751043                | 0321751042
            creditcard | 4111-1111-1111-1111      | 4111-1111-1111-1112
            ssn       | 111-11-1111               | 11111111
            hexcolor  | #FFFFFF                   | #FFFFFG
            rgbcolor  | rgb(100, 100, 255)        | rgb(100, 100, 256)
            byte      | ZWxpZWNlbHk=              | ZWxpZWNlbHk
            date      | 2014-12-15                | 2014-13-15
            duration  | 3 days                    | soon
            duration  | 1h30m                     | 12
            date-time | 2014-12-15T19:30:20.000Z  | 2014-12-15T24:30:20Z
            k8s-short-name | my-name              | my.name
            bsonobjectid | 507f1f77bcf86cd799439011 | 507f1f77
            """)
    void acceptsOneAndRefusesTheOther(String format, String good, String bad) {
        TextFormats.Format check = Objects.requireNonNull(TextFormats.find(format));
        assertThat(check.accepts(good)).isTrue();
        assertThat(check.accepts(bad)).isFalse();
    }
}
