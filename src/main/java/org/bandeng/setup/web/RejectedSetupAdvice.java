package org.bandeng.setup.web;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.account.AuditLog;
import org.bandeng.data.ValidationException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.server.ServerWebExchange;

/** Returns a rejected form to its page of the guide. The advice for all pages would return to the guide's list. */
@ControllerAdvice(basePackageClasses = RejectedSetupAdvice.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
class RejectedSetupAdvice {

    private static final Pattern PAGE = Pattern.compile("/inbox/setup/[a-z]+");

    @ExceptionHandler
    String rejected(ValidationException problem, ServerWebExchange exchange) {
        AuditLog.setDetail(exchange, "refused: " + problem.code());
        Matcher page = PAGE.matcher(exchange.getRequest().getPath().value());
        return "redirect:%s?problem=%s&field=%s"
                .formatted(page.lookingAt() ? page.group() : "/inbox/setup", problem.code(), problem.field());
    }
}
