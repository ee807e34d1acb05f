package dev.troupe.expression.format;

import java.util.regex.Pattern;

/** Formats of texts that consist of numbers, with checksums: books, credit cards, colors, bytes. */
final class NumberFormats {
    private static final Pattern NO_DIGITS = Pattern.compile("[^0-9]+");
    private static final Pattern SPACES_AND_DASHES = Pattern.compile("[\\s-]+");
    private static final Pattern ISBN_10 = Pattern.compile("[0-9]{9}[0-9X]");
    private static final Pattern ISBN_13 = Pattern.compile("[0-9]{13}");
    /** The numbers of Visa, Mastercard, Discover, American Express, Diners Club and JCB. */
    private static final Pattern CARD =
            Pattern.compile("4[0-9]{12}(?:[0-9]{3})?|5[1-5][0-9]{14}|6(?:011|5[0-9]{2})[0-9]{12}|3[47][0-9]{13}"
                    + "|3(?:0[0-5]|[68][0-9])[0-9]{11}|(?:2131|1800|35[0-9]{3})[0-9]{11}");

    private static final String PART = "\\s*(?:0|1[0-9]{0,2}|2[0-4][0-9]|25[0-5]|[2-9][0-9]?)\\s*";
    private static final Pattern RGB = Pattern.compile("rgb\\(" + PART + ',' + PART + ',' + PART + "\\)");

    private NumberFormats() {}

    static boolean isIsbn10(String text) {
        String digits = SPACES_AND_DASHES.matcher(text).replaceAll("");
        if (!ISBN_10.matcher(digits).matches()) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            sum += (i + 1) * (digits.charAt(i) == 'X' ? 10 : digits.charAt(i) - '0');
        }
        return sum % 11 == 0;
    }

    static boolean isIsbn13(String text) {
        String digits = SPACES_AND_DASHES.matcher(text).replaceAll("");
        if (!ISBN_13.matcher(digits).matches()) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            sum += (i % 2 == 0 ? 1 : 3) * (digits.charAt(i) - '0');
        }
        return sum % 10 == 0;
    }

    static boolean isCreditCard(String text) {
        String digits = NO_DIGITS.matcher(text).replaceAll("");
        if (!CARD.matcher(digits).matches()) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(digits.length() - 1 - i) - '0';
            int doubled = i % 2 == 0 ? digit : 2 * digit;
            sum += doubled > 9 ? doubled - 9 : doubled;
        }
        return sum % 10 == 0;
    }

    static boolean isRgbColor(String text) {
        return RGB.matcher(text).matches();
    }

    /** Whether the text is base64 with padding; an empty text is not. */
    static boolean isBase64(String text) {
        int end = text.length();
        for (int padding = 0; padding < 2 && end > 0 && text.charAt(end - 1) == '='; padding++) {
            end--;
        }
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            boolean good = c >= 'A' && c <= 'Z' || c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '+' || c == '/';
            if (!good) {
                return false;
            }
        }
        return end > 0 && text.length() % 4 == 0;
    }
}
