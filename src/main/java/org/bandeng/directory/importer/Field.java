package org.bandeng.directory.importer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.data.Coded;
import org.bandeng.spreadsheet.ColumnNames;

/** What a column of a directory file can mean, with the headers under which offices write it. */
enum Field implements Coded {
    COMPOUND("小区", "小区名 住宅小区 居民小区 楼盘 院落 小区/院落 小区院落 楼院 项目 负责小区 管理小区 服务小区 包联小区 estate"),
    BUILDING(
            "楼",
            "楼栋 楼号 楼栋号 楼栋编号 楼幢 楼幢号 楼宇 楼座 楼名 楼牌号 栋 栋号 栋别 幢 幢号 座 座号 号楼 几号楼 几栋 楼/栋 栋/幢 幢/栋 楼栋单元 楼栋/单元 包含楼栋 所辖楼栋 覆盖楼栋 涵盖楼栋 楼栋范围 block buildingno"),
    UNIT("单元", "单元号 单元编号 几单元 门洞 门栋 楼门 楼门号 梯号 负责单元 管理单元 包联单元 unitno"),
    UNIT_COUNT("", "单元数 单元数量 单元个数 单元总数 units"),
    SPOT("地点", "其他地方 其他地点 公共区域 公共地点 公共场所 公共部位 公共设施 场所 点位 设施 配套设施 场地 地名"),
    ADDRESS("", "地址 住址 详细地址 楼栋地址 房屋地址 家庭住址 家庭地址 居住地址 现住址 现居住地"),
    ALIASES("别名", "别称 俗称 居民俗称 叫法 习惯叫法 常用名 别名/俗称 简称 又名 曾用名 其他叫法 居民叫法 常用叫法 居民还叫它 别名1 别名2 别名3 alias"),
    OFFICE("责任单位", "负责单位 管理单位 责任部门 物业 物业公司 物业单位 物业企业 物业服务企业 物业服务单位 物业管理单位 物业管理公司"),
    POSITION("经纬度", "坐标 经纬度坐标 地图坐标 定位"),
    LONGITUDE("", "经度 lng lon"),
    LATITUDE("", "纬度 lat"),
    BRANCH("", "支部 党支部 网格党支部"),
    GRID("网格", "网格号 网格编号 责任网格 负责网格"),
    MICRO_GRID("", "微网格 微网格号 微网格编号"),
    COMMUNITY("社区", "居委会 社区居委会 村居 村/社区 社区/村"),
    NAME("姓名", "名字 人员 人员姓名 员工 员工姓名 工作人员 值班人 值班人员"),
    /** A column of names whose header is their role. */
    HOLDER(
            "",
            "负责人 责任人 包联人 红管家 红色管家 管家 楼栋管家 物业管家 客服管家 维修工 维修人员 水电工 楼栋长 楼长 栋长 楼组长 楼门长 单元长 网格员 专职网格员 网格长 微网格长 微网格员 物业维修 维修员 维修师傅 包楼干部"),
    ROLE("职务", "职位 岗位 角色 担任职务 工作岗位 职务/岗位 岗位/职务 工种 jobtitle"),
    /** A department or a list of tasks. It tells the trade where the title does not. */
    DEPARTMENT("", ""),
    /** The organisation that a person works for. */
    EMPLOYER("", ""),
    SCOPE(
            "管哪里",
            "负责楼栋 负责楼号 负责楼幢 负责楼宇 负责楼栋单元 负责区域 负责范围 负责片区 负责地点 责任区 责任区域 责任范围 责任楼栋 责任片区 管辖范围 管辖区域 管辖楼栋 "
                    + "管理范围 管理区域 管理楼栋 服务范围 服务区域 服务楼栋 包联楼栋 包保楼栋 包干区域 分管楼栋 分管区域 分管范围 联系楼栋 网格范围 范围 区域 area"),
    RANK("先后", "先后顺序 派单顺序 优先级 优先顺序 顺位 排位 主备 主/备 ab角 ab岗 priority"),
    DUTY(
            "值班时间",
            "值班时段 值班日 值班日期 值班安排 值班 工作时间 上班时间 在岗时间 服务时间 排班 班次 时间段 下班时间 开始时间 结束时间 hours dutyhours "
                    + "周一 周二 周三 周四 周五 周六 周日 星期一 星期二 星期三 星期四 星期五 星期六 星期日 星期天"),
    CODE("工号", "员工号 员工编号 人员编号 工作证号"),
    /** It also tells namesakes apart. */
    PHONE("电话", "联系电话 手机 手机号 手机号码 电话号码 联系方式 tel mobile telephone"),
    /** It is not imported, but it shows that the rows are about residents. */
    ROOM("", "房号 房间号 房间 室号 室 户号 门牌号 户室号 房屋编号 room"),
    /** It only helps to find the header. */
    OTHER("", "序号 编号 备注 性别 年龄 户数 层数 楼层 楼栋数 人数 街道 户主 业主 身份证号 政治面貌 no remarks notes");

    static final List<Field> OF_PLACES =
            List.of(COMPOUND, BUILDING, UNIT, SPOT, ALIASES, OFFICE, POSITION, GRID, COMMUNITY);
    static final List<Field> OF_PEOPLE = List.of(NAME, ROLE, SCOPE, RANK, DUTY, CODE, PHONE, EMPLOYER);

    private static final ColumnNames<Field> NAMES = new ColumnNames<>(Stream.of(values())
            .collect(Collectors.toMap(field -> field, field -> field.code() + " " + field.own + " " + field.usual)));

    private final String own;
    private final String usual;

    Field(String own, String usual) {
        this.own = own;
        this.usual = usual;
    }

    /** Returns the meaning of a header. 网格员姓名 is a holder, like 网格员. */
    static Optional<Field> of(String header) {
        return NAMES.meaningOf(header).or(() -> NAMES.meaningOf(roleIn(header)).filter(HOLDER::equals));
    }

    /** Returns the role that the header of a {@link #HOLDER} names. */
    static String roleIn(String header) {
        return ColumnNames.plain(header).replaceFirst("姓名$", "");
    }

    /** Returns the Chinese header of Bandeng's own format; empty if that has no such column. */
    String ownHeader() {
        return own;
    }

    boolean isImported() {
        return compareTo(ROOM) < 0;
    }

    /** Whether several columns may have this meaning. */
    boolean isRepeatable() {
        return this == ALIASES
                || this == DEPARTMENT
                || this == HOLDER
                || this == DUTY
                || this == PHONE
                || !isImported();
    }
}
