package org.bandeng.nlu.privacy;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.chinese.WordList;

/** Finds personal names next to cue words (我叫, 联系人, 师傅, 阿姨), and common names anywhere. */
final class PersonNames {

    private static final String COMPOUND = "欧阳|司马|上官|诸葛|夏侯|东方|皇甫|尉迟|公孙|慕容|令狐|司徒|司空|端木|长孙|宇文|南宫";

    /** The surnames of about 97% of people in China, most common first. */
    private static final String SURNAMES = "王李张刘陈杨赵黄周吴徐孙胡朱高林何郭马罗梁宋郑谢韩唐冯于董萧程曹袁邓许傅沈曾彭吕苏卢蒋蔡贾丁魏薛叶阎余潘杜戴夏钟汪田任姜范方石姚谭廖邹"
            + "熊金陆郝孔白崔康毛邱秦江史顾侯邵孟龙万段雷钱汤尹黎易常武乔贺赖龚文庞樊兰殷施陶洪翟安颜倪严牛温芦季俞章鲁葛伍韦申尤毕聂丛焦向柳邢路岳齐沿梅莫庄辛管祝左涂谷祁时舒耿"
            + "牟卜詹关苗凌费纪靳盛童欧甄项曲成游阳裴席卫查屈鲍位覃霍翁隋植甘景薄单包司柏宁柯阮桂闵解强柴华车冉房边净辜吉饶刁瞿戚丘古米池滕晋苑邬臧畅宫来嵺苟全褚廉简娄盖符奚木穆"
            + "党燕郎邸冀谈姬屠连郜晏栾郁商蒙计喻揭窦迟宇敖糜鄢冷卓花仇艾蓝都巩稽井练仲乐虞卞封竺冼原官衣楚佟栗匡宗应台巫鞠僧桑荆谌银明沙薄伏岑习胥保蔺水闫肖付";

    private static final String SURNAME = "(?:" + COMPOUND + "|[" + SURNAMES + "])";

    /** Characters excluded from given names, because they usually begin or end other words. */
    private static final String NOT_GIVEN =
            "的了是在有没不要来去到说给和跟与我你他她它们这那都也就还又再很太吗呢吧啊呀哦个几号栋楼单元室层房家住户门车位区路街前后上下报修问想请让把被用会能可该找联系电话手机姓名主任书记师傅经理物业";

    private static final String GIVEN = "[\\p{IsHan}&&[^" + NOT_GIVEN + "]]";

    /** Characters that are common in given names and seldom follow each other in other words. */
    private static final String COMMON_GIVEN =
            "伟芳娜秀英敏静丽强磊军洋勇艳杰娟涛明超霞平刚桂兰华建国志文玉萍红玲芬燕彬鹏辉斌宇浩凯俊婷雪琳晓春梅海凤珍云莉淑荣德永庆福祥林峰波宁龙琴慧颖倩丹欣怡佳涵轩梓博思雅琪嘉晨阳瑞鑫振忠良义民成生东卫宏爱美素惠翠菊莲香芝蓉琼瑶璐薇媛茜洁健毅亮飞兵立光金宝贵富小亚";

    /** Some excluded characters do begin a given name, if a typical character follows: 家乐, 可欣. */
    private static final String LONG_GIVEN = "(?:" + GIVEN + "{2}|[家可书][乐豪" + COMMON_GIVEN + "])";

    private static final String FULL = SURNAME + "(?:" + LONG_GIVEN + "|" + GIVEN + ")";

    /** Names with a middle dot, as some ethnic groups have: 古丽·买买提. */
    private static final TextPattern DOTTED =
            TextPattern.compile("\\p{IsHan}{2,5}[·•‧]\\p{IsHan}{2,6}?(?=[^\\p{IsHan}]|[的在住是来说]|$)|"
                    + "\\p{IsHan}{2,5}[·•‧]\\p{IsHan}{2,4}");

    private static final String TITLES =
            "先生|女士|小姐|阿姨|师傅|大爷|大妈|大叔|大伯|大娘|叔叔|伯伯|叔|婶|老师|书记|主任|医生|大夫|护士|奶奶|爷爷|大姐|大哥|经理|警官|队长|站长|会长|网格员|总";

    /** A quick pre-check, because comparing each character with hundreds of surnames is slow. */
    private static final WordList TITLE = new WordList(List.of(TITLES.split("\\|")));

    /** 王师傅, 王建国师傅. */
    private static final TextPattern TITLED = TextPattern.compile("(" + FULL + "|" + SURNAME + ")(?=" + TITLES + ")");

    /** Matches an apparent title that is part of another word: 张总共, 石主任务. */
    private static final Pattern OTHER_WORD = Pattern.compile(".*(?:总(?:[共是在要算数电计有]|不)|主任务|老师傅).*", Pattern.DOTALL);

    private static final TextPattern ENDS_OTHER_WORD = TextPattern.compile(
            "(?:水管|热水|停水|自来水|平安|治安|请安|保安|安全|公安|开花|种花|地方|对方|官方|警方|双方|他方|我方|全都|什么时|那时|当时|平时|临时|小时|及时|停车|开车|修车|叫车|班车|骑车|方向|厨房|住房|楼房|门房|旁边|外边|这边|那边|单|钟点|和|都|来|全|解|官|党|原|连|应|明|强|成)$");

    private static final TextPattern SURE_CUE = TextPattern.compile("(?:我|他|她|名字?|本名|真名)叫做?(?=(" + FULL + "))"
            + "|(?:爸|妈|爷|奶|公|婆|哥|姐|弟|妹|儿子|女儿|孩子|老伴|丈夫|爱人|老公|老婆|孙子|孙女|主|人|,|，|来)叫(?=(" + FULL + "))"
            + "|姓名(?:是|叫|:|：|\\s)*(?=(" + FULL + "))"
            + "|联系人(?:是|叫|:|：|\\s)*(?=(" + FULL + "))"
            + "|(?:户主|业主)(?:是|叫|:|：|\\s)*(?=(" + FULL + "))"
            + "|(?:请联系|联系一下|转告|告诉|感谢|表扬)(?=(" + FULL + "))"
            + "|(?:我是|本人|找|找一下|(?<=[楼栋室元区])的)(?=(" + FULL + "))");

    /** Each of those cues has one of these words, which are quicker to find. */
    private static final WordList PART_OF_CUE =
            new WordList(List.of("叫 姓名 联系 户主 业主 转告 告诉 感谢 表扬 我是 本人 找 楼的 栋的 室的 元的 区的".split(" ")));

    /** What must follow a name. Otherwise the characters are the start of another word. */
    private static final Pattern ENDS = Pattern.compile(
            "(?:[^\\p{IsHan}]|$|的|是|在|住|有|来|说|和|跟|想|要|要求|反映|申请|电话|手机|身份|先生|女士|" + TITLES
                    + "|呀|啊|哈|啦|吗|呢|他|她|家|今年|一个|腿|已|把|这|报|问|请|等|不|没|从|上|打|现).*",
            Pattern.DOTALL);

    /** Ordinary words that could be mistaken for a name. */
    private static final Pattern NO_NAME = Pattern.compile(
            "(?:万一|万不|白天|白班|高层|高空|高温|黄色|黄金|金毛|金额|金属|马上|马路|钱包|方便|温水|常常|常年|常住|安保|安排|安全|石头|石板|水管|水表|水电|水[泵箱压池龙沟阀井总]|井盖|管子|车[棚闸]|路[面牙]|花[坛盆池廊]|石凳|木[椅凳]|房顶|单杠|花园|时候|"
                    + "江边|田地|张贴|孔洞|周末|周边|周围|周[一二三四五六日]|全体|党员|租户|明天|明白|成员|单独|单身|单元|管理|管道|路过|路灯|路边|车主|车子|房东|房子|房主|边上|左边|强烈|解决|解释|原来|原因|连续|连着|计划|计算|"
                    + "项目|简单|应该|关于|关门|游客|商家|商铺|商量|都是|和我|和平|来自|古树|古城|官方|文件|文明|任何|任务|向上|向您|易拉|康复|康乐|夏天|林业|龙头|雷电|汤圆|严重|严格|童车|盖子|宁静|包裹|包括|华为|桂花|"
                    + "兰花|梅花|柳树|松树|桑树|党支|党组|毛病|毛巾|白蚁|白色|红色|米面|木头|木板|木门|杂物|空调|电梯|门禁|保洁|保安|保修|银行|原住|阳台|阳光|景观|游乐|毕竟|向阳|谢谢|新来|新搬|老业|学生|残疾|低保|业主|居民|顶楼|乐意|"
                    + "宗教|席位|申请|申诉|成功|成年|段时|康养|平时|车位|车库|车辆|充电|甘肃|宁夏|贵州|温州|常德|常州|广州|长沙|高峰|白玉兰).*",
            Pattern.DOTALL);

    private static final int WINDOW = 10;

    private static final TextPattern THANKS = TextPattern.compile("(?:感谢|谢谢|多谢)$");

    private static final TextPattern FOUR_DIGITS = TextPattern.compile("[0-9]{4}");
    private static final TextPattern BEFORE_NUMBER = TextPattern.compile(
            "(?<!\\p{IsHan})(" + FULL + ")[\\s,，:：]{0,2}(?=1[3-9][0-9][-\\s]?[0-9]{4}[-\\s]?[0-9]{4}(?![0-9]))");

    private static final TextPattern SAID_SURNAME =
            TextPattern.compile("(?<=(?:我|他|她|免贵|家|人|主|本人)姓)" + SURNAME + "(?![么名氏])");
    private static final Pattern LONG_NAME = Pattern.compile(SURNAME + LONG_GIVEN);
    private static final Pattern SHORT_NAME = Pattern.compile(SURNAME + GIVEN);

    /** Matches a name without a cue, such as 张建国: one of the hundred most common surnames and two common given-name characters. */
    private static final TextPattern BARE = TextPattern.compile("[" + SURNAMES.substring(0, 100)
            + "](?!成立|建立|建成|文明|卫生|光荣|强光|阳光|民生|美丽|明亮)[" + COMMON_GIVEN + "]{2}(?![路街区园苑村市县镇])");

    /** Matches any given name between an introduction and the end of the clause: 我叫李想. */
    private static final TextPattern INTRODUCED = TextPattern.compile("(?<=我叫|名叫|(?:姓名|名字)[是叫:\\s]{0,2})["
            + SURNAMES.substring(0, 100) + "][\\p{IsHan}&&[^了的吗呢吧啊]]{1,2}?(?=[^\\p{IsHan}]|$|家?住|电话|手机)");

    private PersonNames() {}

    static List<PersonalData.Found> find(String narrow) {
        List<PersonalData.Found> found = new ArrayList<>();
        Matcher dotted = DOTTED.matcher(narrow);
        while (dotted.find()) {
            found.add(name(withoutCue(narrow, dotted.start(), dotted.end()), dotted.end()));
        }
        surnames(narrow, found);
        titled(narrow, found);
        cued(narrow, found);
        beforeNumber(narrow, found);
        Stream.concat(
                        hasCommonGivenName(narrow) ? BARE.matcher(narrow).results() : Stream.empty(),
                        INTRODUCED.matcher(narrow).results())
                .filter(each -> !NO_NAME.matcher(each.group()).matches())
                .forEach(each -> found.add(name(each.start(), each.end())));
        return found;
    }

    /** A quick check before {@link #BARE}, whose long lists of characters are slow to search. */
    private static boolean hasCommonGivenName(String text) {
        for (int i = 2; i < text.length(); i++) {
            if (COMMON_GIVEN.indexOf(text.charAt(i)) >= 0 && COMMON_GIVEN.indexOf(text.charAt(i - 1)) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the few characters that decide whether a name begins or ends at this index. */
    private static String window(String text, int from) {
        return text.substring(from, Math.min(text.length(), from + WINDOW));
    }

    private static PersonalData.Found name(int from, int to) {
        return new PersonalData.Found(PersonalData.Kind.NAME, from, to);
    }

    /** Returns the start of the name after any cue word: in 联系人扎西·次旦 it starts at 扎西. */
    private static int withoutCue(String text, int from, int to) {
        Matcher cue = Pattern.compile("^.*(?:叫|是|人|姓名|名|系|本人|找|主)").matcher(text.substring(from, to));
        int dot = text.substring(from, to).replaceAll("[•‧]", "·").indexOf('·');
        return cue.lookingAt() && cue.end() < dot ? from + cue.end() : from;
    }

    /** Finds stated surnames: 我姓陈. */
    private static void surnames(String text, List<PersonalData.Found> found) {
        Matcher said = SAID_SURNAME.matcher(text);
        while (said.find()) {
            found.add(name(said.start(), said.end()));
        }
    }

    private static void cued(String text, List<PersonalData.Found> found) {
        if (!PART_OF_CUE.occursIn(text)) {
            return;
        }
        Matcher cue = SURE_CUE.matcher(text);
        int from = 0;
        while (cue.find(from)) {
            int start = cue.end();
            int end = endOfName(text, start);
            if (end > start) {
                found.add(name(start, end));
            }
            from = cue.end();
        }
    }

    /** Finds names before a mobile number: 王秀兰 13987654321. */
    private static void beforeNumber(String text, List<PersonalData.Found> found) {
        if (!FOUR_DIGITS.occursIn(text)) {
            return;
        }
        Matcher named = BEFORE_NUMBER.matcher(text);
        while (named.find()) {
            if (!NO_NAME.matcher(named.group()).matches()) {
                found.add(name(named.start(1), named.end(1)));
            }
        }
    }

    /** Returns the end of the longest name that starts here, or {@code start} if there is none. */
    private static int endOfName(String text, int start) {
        if (NO_NAME.matcher(window(text, start)).matches()) {
            return start;
        }
        Matcher full = LONG_NAME.matcher(text).region(start, text.length());
        if (full.lookingAt() && ENDS.matcher(window(text, full.end())).matches()) {
            return full.end();
        }
        Matcher half = SHORT_NAME.matcher(text).region(start, text.length());
        return half.lookingAt() && ENDS.matcher(window(text, half.end())).matches() ? half.end() : start;
    }

    private static void titled(String text, List<PersonalData.Found> found) {
        if (!TITLE.occursIn(text)) {
            return;
        }
        Matcher titled = TITLED.matcher(text);
        int from = 0;
        while (titled.find(from)) {
            from = titled.end();
            if (THANKS.occursIn(text.substring(Math.max(0, titled.start() - 2), titled.start() + 1))) {
                // 感谢温医生: 谢 is no part of the name.
                from = titled.start() + 1;
                continue;
            }
            String before = text.substring(Math.max(0, titled.end() - WINDOW), titled.end());
            String around = text.substring(titled.start(), Math.min(text.length(), titled.end() + 3));
            boolean full = titled.end() - titled.start() > 2;
            if (!OTHER_WORD.matcher(around).matches()
                    && !NO_NAME.matcher(around).matches()
                    && (full || !ENDS_OTHER_WORD.occursIn(before))) {
                found.add(name(titled.start(), titled.end()));
            }
        }
    }
}
