package org.bandeng.api;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import lombok.With;
import org.bandeng.chinese.Amount;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.price.Price;
import org.jspecify.annotations.Nullable;

/**
 * A ticket as other systems get it. {@code openapi.json} describes the fields.
 *
 * @param reporter null in lists and webhooks, and for a reporter who uses WeChat
 */
public record TicketResource(
        String number,
        int version,
        String status,
        @Nullable String outcome,
        String category,
        String title,
        String description,
        @Nullable Long placeId,
        String place,
        String plate,
        String bay,
        String charger,
        boolean urgent,
        boolean confidential,
        String priority,
        List<String> tags,
        String level,
        String office,
        @Nullable Person assignee,
        @Nullable String mergedInto,
        List<ExternalNumber> externalNumbers,
        @With @Nullable Reporter reporter,
        Instant openedAt,
        Instant updatedAt,
        @Nullable Instant dueAt,
        @Nullable Instant resolveBy,
        List<Integer> ratings,
        List<Rating> ratedResolutions,
        String gist,
        boolean discarded,
        @Nullable Quote quote,
        @Nullable Payment payment) {

    /** The latest price that the reporter was asked, in yuan. */
    public record Quote(BigDecimal amount, String subject, String status) {

        static @Nullable Quote of(Price price) {
            var quote = price.quote();
            return quote == null
                    ? null
                    : new Quote(
                            quote.amount().yuan(),
                            quote.subject(),
                            quote.status().code());
        }
    }

    /** The total that the reporter has paid, in yuan. */
    public record Payment(BigDecimal amount) {

        static @Nullable Payment of(Price price) {
            Amount paid = price.paid();
            return paid == null ? null : new Payment(paid.yuan());
        }
    }

    /** A rating with the person whose resolution it is about. */
    public record Rating(int score, @Nullable Person resolver) {}

    /** A staff member. */
    public record Person(long id, String name) {

        static @Nullable Person of(@Nullable StaffId id, Map<StaffId, String> names) {
            return id == null ? null : new Person(id.value(), names.getOrDefault(id, ""));
        }
    }

    /** A reporter without WeChat, masked as on the ticket's page. */
    public record Reporter(String name, String phone) {}
}
