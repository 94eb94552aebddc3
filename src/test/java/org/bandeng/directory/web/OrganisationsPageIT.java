package org.bandeng.directory.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.support.Browser;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Dimension;

/** The page of organisations in a town with 9 companies, 6 communities, 37 estates and about 750 staff. */
@Tag(Tags.BROWSER)
class OrganisationsPageIT extends OrganisationStories {

    @BeforeEach
    void theTownIsThere() {
        given(
                "insert into organisation (name, kind, phone, checked) select '梦园' || n || '社区', 'community', '0951-555012' || n, n > 1 from generate_series(1, 6) n");
        given("""
                insert into place (kind, name, office, community_id)
                select 'compound', '怡园' || n || '期', '长庆' || n % 8 || '物业', (select id from organisation where name = '梦园' || n % 6 + 1 || '社区')
                from generate_series(1, 36) n""");
        given(
                "insert into place (parent_id, kind, name) select id, 'building', n || '号楼' from place, generate_series(1, 20) n where name like '怡园%'");
        given(
                "insert into staff (name, role) select '师傅' || id, 'steward' from place where parent_id in (select id from place where name like '怡园%')");
        given(
                "insert into post (staff_id, role, place_id) select s.id, '物业维修', p.id from staff s join place p on s.name = '师傅' || p.id");
    }

    @Test
    void anEstateGetsANewCompanyAndItsPeople() {
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/login").logIn("admin");
            browser.click("#without-employer summary");
            browser.photograph("organisations-hint");
            browser.follow("去填单位");
            browser.fill("#people [name=text]", "怡园7期");
            browser.press("查找并全选");
            browser.fill("#people [name=employer]", organisation("长庆1物业"));
            browser.photograph("organisations-people");
            browser.click("#people .btn-primary");
            assertThat(browser.text("#organisations")).contains("20 人");

            String estate = "#estate-%s ".formatted(estate("怡园7期").replace("estate=", ""));
            browser.click(estate + "a");
            browser.fill(estate + "[name=company]", organisation("长庆1物业"));
            browser.photograph("organisations-estate");
            browser.click(estate + "[data-confirm]");
            assertThat(browser.text("#confirm-text")).contains("怡园7期", "原物业不能再看");
            browser.click("#confirm .btn-primary");

            browser.awaitWords(".alert-success", "物业改好了");
            assertThat(browser.text(estate)).contains("长庆1物业").doesNotContain("还没有一个");
        }
    }

    @Test
    void theOpenFormsFitBothScreens() {
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/login").logIn("admin");
            for (Dimension screen : List.of(Browser.DESKTOP, Browser.PHONE)) {
                browser.resize(screen).go(program.address() + PAGE);
                browser.script("document.querySelector('#organisations li details').open = true");
                browser.photograph("organisations-" + screen.width);
                browser.click("#estates li a");
                browser.script("document.querySelector('#organisations li details').open = true");
                browser.photograph("organisations-estates-" + screen.width);
                browser.script("document.querySelector('#people').scrollIntoView({ behavior: 'instant' })");
                browser.photograph("organisations-people-" + screen.width);
                assertThat(browser.overflow()).isZero();
                assertThat(browser.seriousViolations()).isEmpty();

                browser.go(program.address() + "/inbox/staff?text=王芳");
                browser.script(
                        "document.querySelectorAll('#new-account, details:has(> .account-rights)').forEach(each => { each.open = true; })");
                browser.script(
                        "document.querySelector('.account-rights').scrollIntoView({ block: 'end', behavior: 'instant' })");
                browser.photograph("organisations-staff-" + screen.width);
                assertThat(browser.overflow()).isZero();
            }
        }
    }
}
