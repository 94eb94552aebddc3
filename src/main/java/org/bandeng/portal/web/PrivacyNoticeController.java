package org.bandeng.portal.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.outside.OutsideService;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** Tells residents who reads their messages, and which outside services this office uses. */
@Controller
@RequiredArgsConstructor
class PrivacyNoticeController {

    private final List<OutsideService> services;

    @GetMapping("/r/privacy")
    String page(Model model) {
        model.addAttribute(
                "used",
                services.stream().flatMap(service -> service.uses().stream()).toList());
        return "portal/privacy";
    }
}
