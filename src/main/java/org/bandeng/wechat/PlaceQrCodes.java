package org.bandeng.wechat;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.data.Sql;
import org.bandeng.wechat.rights.AccountRight;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Manages the permanent QR code of each building and unit ("生成带参数的二维码", WeChat docs). */
@Service
@RequiredArgsConstructor
public class PlaceQrCodes {

    private final Sql sql;
    private final PlaceRepository places;
    private final WeChatApi api;
    private final AccountRights rights;
    private final Clock clock;

    /** The places that should have a code. */
    public static List<Place> placesIn(PlaceDirectory directory) {
        return directory.places().stream()
                .filter(place -> place.kind() == Place.Kind.BUILDING || place.kind() == Place.Kind.UNIT)
                .toList();
    }

    /** Returns the URL to encode in each QR code, by place. */
    public Mono<Map<PlaceId, String>> all() {
        return sql.query(Code.class, "select place_id, url from place_qr where former_app_id is null")
                .collectMap(Code::place, Code::url);
    }

    private record Code(PlaceId place, String url) {}

    /**
     * Creates the missing codes one by one. Codes created before an error are kept.
     *
     * @return the number of created codes
     */
    public Mono<Long> createMissing() {
        if (!rights.allows(AccountRight.QR_CODES)) {
            return Mono.error(new IllegalStateException(
                    "This account may not create QR codes; print the door codes to type at /inbox/qr"));
        }
        return places.directory()
                .flatMap(directory -> all().flatMap(urls -> Flux.fromIterable(placesIn(directory))
                        .filter(place -> !urls.containsKey(place.id()))
                        .concatMap(this::create)
                        .count()));
    }

    private Mono<PlaceId> create(Place place) {
        return api.createQrCode(place.id().scene())
                .flatMap(code -> sql.execute("""
                        insert into place_qr (place_id, ticket, url, created_at) values ($1, $2, $3, $4)
                        on conflict (place_id) do update set ticket = $2, url = $3, created_at = $4, former_app_id = null
                        where place_qr.former_app_id is not null""", place.id(), code.ticket(), code.url(), clock.instant())
                        .thenReturn(place.id()));
    }

    /** Whether a real account has made any of the codes. */
    public Mono<Boolean> hasRealCodes() {
        return sql.queryFirst(
                Boolean.class, "select exists (select 1 from place_qr where not starts_with(ticket, 'sandbox-'))");
    }

    /** Forgets the codes that the sandbox has made. They lead nowhere on a real phone. */
    public Mono<Void> deleteSimulated() {
        return sql.execute("delete from place_qr where starts_with(ticket, 'sandbox-')");
    }

    /** Sets the codes of one account aside, and restores those of another. */
    public Mono<Void> switchAccount(String from, String to) {
        return sql.execute("update place_qr set former_app_id = nullif(coalesce(former_app_id, $1), $2)", from, to);
    }
}
